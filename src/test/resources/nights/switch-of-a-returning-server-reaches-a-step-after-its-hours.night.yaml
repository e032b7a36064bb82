# a call is not due: shop-b-phone gets "fired nodes_unreachable switch sw1" at 03:46:01 (switch sw1 may be down: n2 and n4 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1348159
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-04:09:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1440, every: 720}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- Outage: {span: 03:31:36-03:42:24, nodes: [n2]}
- Outage: {span: 03:45:26-04:23:36, nodes: [n2, n4]}
