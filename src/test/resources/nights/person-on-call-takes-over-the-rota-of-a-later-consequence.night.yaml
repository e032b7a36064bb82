# a route is not told: QueueStuck fires, and shop-oncall does not know from 03:15:23 to 03:16:53
seed: 1398353
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: web, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [], groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:17:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:08:46-03:35:19, nodes: [n7]}
- Firing: {span: 03:09:12-03:42:19, name: HighErrorRate, node: n7, labels: {instance: n7:8001, job: service-8001, severity: critical, team: db}}
- Takeover: {span: 03:14:30-03:55:30, rota: shop-oncall, person: db-a}
- Firing: {span: 03:15:23-03:35:49, name: QueueStuck, node: n7, labels: {instance: n7:8040, job: service-8040, severity: critical, team: shop}}
