# a call is not due: shop-lead-phone gets "fired node_silent n8" at 03:31:22 (reminder: still not acknowledged)
seed: 1416354
installation:
  teams: [db, shop]
  nodes:
  - {name: n8, team: shop, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:28:00-09:40:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1440, every: 1140}], groupWait: 30, delay: 60, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 960, every: 660}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2280
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 360}
- LostExporter: {span: 03:03:47-03:32:55, node: n8}
