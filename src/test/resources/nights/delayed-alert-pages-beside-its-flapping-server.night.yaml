# a consequence is notified too early: shop-b-phone gets "fired QueueStuck n5{team=shop}" at 03:44:39 (QueueStuck)
seed: 940150
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], continues: true, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 1500
events:
- Outage: {span: 03:34:13-03:35:23, nodes: [n5]}
- Outage: {span: 03:36:16-03:37:07, nodes: [n5]}
- Outage: {span: 03:37:56-03:38:53, nodes: [n5]}
- Outage: {span: 03:39:41-03:40:37, nodes: [n5]}
- Outage: {span: 03:41:27-03:51:27, nodes: [n5]}
- Firing: {span: 03:41:39-03:51:57, name: QueueStuck, node: n5, labels: {instance: n5:8030, job: service-8030, severity: critical, team: shop}}
