# a consequence is notified too early: shop-chat gets "fired QueueStuck n1{team=shop}" at 03:21:24 (QueueStuck)
seed: 1407140
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3480
events:
- Outage: {span: 03:09:59-03:11:07, nodes: [n1]}
- Edit: {span: 03:10:35, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], delay: 180, groupBy: none, unless: []}]}
- Outage: {span: 03:11:56-03:12:46, nodes: [n1]}
- Outage: {span: 03:13:50-03:14:58, nodes: [n1]}
- Outage: {span: 03:15:57-03:17:13, nodes: [n1]}
- Outage: {span: 03:18:08-03:29:08, nodes: [n1]}
- Firing: {span: 03:18:24-03:29:38, name: QueueStuck, node: n1, labels: {instance: n1:8048, job: service-8048, severity: critical, team: shop}}
