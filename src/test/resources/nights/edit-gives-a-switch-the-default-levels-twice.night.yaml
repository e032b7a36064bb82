# a call is not due: ops-b-phone gets "escalated nodes_unreachable switch sw1" at 03:32:55 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1416628
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:36:00-27:34:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 960, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- Outage: {span: 03:27:20-03:51:15, nodes: [n1, n2]}
- Edit: {span: 03:30:59, rows: [{labels: [{label: team, values: [shop]}], hours: 03:32:00-04:01:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}, {to: [manager], after: 1500, every: 720}], groupWait: 30, groupBy: "", unless: []}]}
