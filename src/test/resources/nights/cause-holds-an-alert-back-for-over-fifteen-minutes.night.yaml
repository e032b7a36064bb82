# a returning problem misses a step: LoginFails n3{team=web} is back, and oncall is not called by "oncall after 5m" from 03:54 to 03:55:06
seed: 1415993
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:49:00-04:30:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}, {to: [web-lead], after: 1140, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:26:21-04:10:50, name: LoginFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: web}}
- Outage: {span: 03:27:50-03:31:50, nodes: [n3]}
- Outage: {span: 03:37:50-03:41:50, nodes: [n3]}
- Outage: {span: 03:42:50-03:46:50, nodes: [n3]}
- Outage: {span: 03:47:50-03:51:50, nodes: [n3]}
