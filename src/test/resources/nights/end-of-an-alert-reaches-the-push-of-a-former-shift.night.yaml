# somebody off the route is informed: shop-a/push gets "resolved QueueStuck n5{team=db}" at 03:49:07 (back to normal)
seed: 1350700
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:22:00-03:49:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 720, every: 720}], groupWait: 30, continues: true, delay: 300, groupBy: "", unless: [], zone: America/Halifax}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/push, every: 720}
- Outage: {span: 03:10:21-03:48:37, nodes: [n5]}
- Firing: {span: 03:10:32-03:49:07, name: QueueStuck, node: n5, labels: {instance: n5:8034, job: service-8034, severity: critical, team: db}}
- Takeover: {span: 03:28:51-03:52:51, rota: shop-oncall, person: ops-a}
