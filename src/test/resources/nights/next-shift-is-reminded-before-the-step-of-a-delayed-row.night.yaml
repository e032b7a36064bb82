# a call is not due: shop-b-phone gets "fired node_failure n5" at 03:52:30 (reminder: still not acknowledged)
seed: 1392408
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:47:00-04:08:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 780, every: 900}], delay: 60, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 960}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 2760
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 600}
- Outage: {span: 03:34:55-04:10:19, nodes: [n5]}
