# a route is not told: n3 has haproxy_backend_down, and pagerduty does not know from 03:49:42 to 03:51:12
seed: 192
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: test, place: sw1}
  - {name: n4, team: shop, env: test, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 2400
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4]}
- LayerFault: {span: 03:40:01-03:56:50, node: n4, layer: DISK}
- LayerFault: {span: 03:40:55-03:46:35, node: n3, layer: DATABASE}
- LayerFault: {span: 03:40:57-03:56:59, node: n3, layer: PROXY}
