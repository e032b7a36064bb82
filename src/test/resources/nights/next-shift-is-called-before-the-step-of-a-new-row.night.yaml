# a call is not due: shop-b-phone gets "escalated node_failure n18" at 03:30:15 (shop-b is on call now, in place of shop-a)
seed: 1336997
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n18, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-04:13:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- LaterCall: {span: 03:00:00, person: shop-a, after: 420}
- Outage: {span: 03:08:00-03:21:00, nodes: [n18]}
- Outage: {span: 03:22:40-03:31:40, nodes: [n18]}
