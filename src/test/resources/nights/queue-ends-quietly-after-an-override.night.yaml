# somebody off the route is informed: db-b-phone gets "resolved QueueStuck n1{team=shop}" at 04:13:51 (back to normal)
seed: 1418630
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1140, every: 1140}], groupWait: 30, delay: 60, groupBy: "", unless: [[{label: env, values: [prod]}]]}
  - {labels: [{label: team, values: [shop]}], hours: 03:45:00-04:07:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1380}], groupWait: 30, groupBy: none, unless: [], zone: America/St_Johns}
  windows: []
  handover: 300
events:
- QuietHours: {span: 03:00:00-03:58:00, person: db-b}
- Outage: {span: 03:36:48-04:13:21, nodes: [n1]}
- Firing: {span: 03:36:51-04:20:21, name: AppServerDown, node: n1, labels: {instance: n1:8001, job: service-8001, severity: warning, team: db}}
- Firing: {span: 03:48:47-04:13:51, name: QueueStuck, node: n1, labels: {instance: n1:8034, job: service-8034, severity: critical, team: shop}}
- Takeover: {span: 03:56:20-04:56:20, rota: db-oncall, person: shop-b}
