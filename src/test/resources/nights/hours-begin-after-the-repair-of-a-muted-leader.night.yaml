# a route is not told: n3 has haproxy_backend_down, and shop-chat does not know from 03:34 to 03:35:30
seed: 1420442
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:34:00-09:40:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n2]}
- Outage: {span: 03:16:16-03:32:46, nodes: [n2]}
- LayerFault: {span: 03:18:07-03:36:02, node: n3, layer: PROXY}
