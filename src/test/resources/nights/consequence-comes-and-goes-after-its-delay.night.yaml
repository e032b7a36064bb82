# the same as the night within its delay, but the first failure outlasts that delay
seed: 1370613
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:55:00-27:42:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 840}], groupWait: 30, delay: 120, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:09:49-03:31:49, name: DatabaseOffline, node: n4, labels: {instance: n4:9037, job: service-9037, severity: critical, team: db}}
- Firing: {span: 03:16:24-03:18:50, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:20:18-03:21:18, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:24:09-03:25:50, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
