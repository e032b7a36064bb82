# a call is not due: shop-b-phone gets "fired node_failure n6" at 03:28:41 (reminder: still not acknowledged)
seed: 1372675
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-04:05:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 900, every: 900}], delay: 240, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1020}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 240}
- Takeover: {span: 03:04:17-03:33:17, rota: db-oncall, person: shop-b}
- Outage: {span: 03:15:06-03:36:59, nodes: [n6]}
