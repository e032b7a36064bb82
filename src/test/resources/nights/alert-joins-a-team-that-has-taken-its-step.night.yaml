# a returning problem misses a step: HighErrorRate n3{team=shop} is back, and shop-oncall is not called by "shop-oncall after 4m" from 03:26:36 to 03:27:51
seed: 950467
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:13:00-03:56:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- Firing: {span: 03:17:22-03:36:51, name: HighErrorRate, node: n3, labels: {instance: n3:8004, job: service-8004, severity: critical, team: shop}}
- Outage: {span: 03:21:17-03:30:34, nodes: [n3]}
- Firing: {span: 03:22:36-03:37:34, name: HighErrorRate, node: n3, labels: {instance: n3:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:38:25-04:06:56, nodes: [n3]}
