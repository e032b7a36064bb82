# The delay of a row ends while its problem is briefly normal. The row and its steps wait for the next bad reading.
seed: 134
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 780}], delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 5400
events:
- Outage: {span: 03:37:44-03:39:04, nodes: [n3]}
- Outage: {span: 03:41:53-04:02:53, nodes: [n3]}
