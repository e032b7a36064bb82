# a route is not told: n4 has haproxy_backend_down, and slack does not know from 03:53:13 to 03:54:43
seed: 1398664
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 4740
events:
- LostExporter: {span: 03:29:35-03:52:43, node: n4}
- Outage: {span: 03:39:43-03:52:43, nodes: [n3]}
- LayerFault: {span: 03:40:55-03:53:52, node: n3, layer: DISK}
- LayerFault: {span: 03:42:38-04:03:52, node: n4, layer: PROXY}
- LayerFault: {span: 03:50:52-03:53:51, node: n4, layer: DISK}
