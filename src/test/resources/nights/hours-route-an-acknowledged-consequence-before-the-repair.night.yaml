# a route is not told: n4 has haproxy_backend_down, and shop-chat does not know from 03:39:52 to 03:40:52
seed: 1352238
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1200}], groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, n3]}
- Outage: {span: 03:18:47-03:39:22, nodes: [n5, n3, n1]}
- LayerFault: {span: 03:20:03-03:48:03, node: n4, layer: PROXY}
- Answer: {span: 03:21:26, choice: 377}
- Chosen: {span: 03:21:26, receiver: slack, alert: "nodes_unreachable switch sw1"}
