# a call is not due: shop-a-call gets "fired node_failure n4" at 03:21:18 (reminder: still not acknowledged)
seed: 1365994
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:21:00-09:40:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1140, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 120, every: 360, onlyCritical: true}
- Outage: {span: 03:02:43-03:33:29, nodes: [n4]}
