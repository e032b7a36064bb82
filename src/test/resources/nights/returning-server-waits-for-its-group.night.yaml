# a returning problem misses a step: node_failure n8 is back, and web-oncall is not called by "web-oncall after 3m" from 03:18:35 to 03:21:35
seed: 930165
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n16, team: shop, env: prod, place: sw6}
  - {name: n8, team: web, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw3}
  - {name: n25, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}, {to: [web-lead], after: 1140}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:15:00-03:17:25, nodes: [n8]}
- Outage: {span: 03:19:59-03:22:59, nodes: [n8, n7]}
