# a call is not due: shop-b-phone gets "fired node_failure n12" at 03:19:22 (reminder: still not acknowledged)
seed: 1424187
installation:
  teams: [db, shop]
  nodes:
  - {name: n12, team: shop, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:18:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1140}], groupWait: 120, groupBy: none, unless: []}
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 360}
- Outage: {span: 03:06:47-03:33:08, nodes: [n12]}
