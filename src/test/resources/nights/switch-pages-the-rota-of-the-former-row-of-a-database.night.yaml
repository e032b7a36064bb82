# a call is not due: shop-a-phone gets "fired nodes_unreachable switch sw1" at 03:24:17 (switch sw1 may be down: n3 and n5 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1405262
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1380, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- LayerFault: {span: 03:17:16-03:18:47, node: n3, layer: DATABASE}
- LayerFault: {span: 03:21:35-03:29:11, node: n3, layer: DATABASE}
- Outage: {span: 03:23:57-03:54:50, nodes: [n3, n5]}
