# a call is not due: shop-lead-phone gets "fired node_failure n1" at 03:26:57 (reminder: still not acknowledged)
seed: 1346127
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-03:59:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 1200, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1020}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 300, onlyCritical: true}
- Outage: {span: 03:04:22-03:05:37, nodes: [n1]}
- Outage: {span: 03:07:10-03:42:39, nodes: [n1]}
