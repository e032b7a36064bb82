# a step is missed: n3 has component_unhealthy, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:42 to 03:58
seed: 1416732
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:38:28-03:41:39, nodes: [n2]}
- LayerFault: {span: 03:39:57-04:04:20, node: n3, layer: PROBE}
- LayerFault: {span: 03:50:53-04:11:14, node: n2, layer: PROBE}
