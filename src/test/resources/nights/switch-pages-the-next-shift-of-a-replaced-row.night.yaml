# a call is not due: shop-b-phone gets "fired nodes_unreachable switch sw1" at 03:17:45 (switch sw1 may be down: n4 and n7 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1420854
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:12:00-03:39:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- LayerFault: {span: 03:05:36-03:17:51, node: n4, layer: PROXY}
- Outage: {span: 03:17:10-03:35:10, nodes: [n7, n4]}
