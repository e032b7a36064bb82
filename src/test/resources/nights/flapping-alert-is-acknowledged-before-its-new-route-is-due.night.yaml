# resolved is the last word: SlowWrites fires, and shop-chat does not know from 03:35:12 to 03:36:12
seed: 1367453
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:35:00-27:31:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 960, every: 780}], groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:16:42-03:18:45, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
- DegradedRaid: {span: 03:17:36-03:30:49, node: n6, leavesAt: 1489}
- Firing: {span: 03:22:48-03:24:53, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
- Firing: {span: 03:25:58-03:27:58, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
- Firing: {span: 03:29:00-03:31:03, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
- Firing: {span: 03:32:07-03:34:11, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
- Answer: {span: 03:35:08, choice: 332}
- Chosen: {span: 03:35:08, receiver: pagerduty, alert: "SlowWrites n6{team=shop}"}
- Firing: {span: 03:35:12-03:37:12, name: SlowWrites, node: n6, labels: {instance: n6:9009, job: service-9009, severity: critical, team: shop}}
