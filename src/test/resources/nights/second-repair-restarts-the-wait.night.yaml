# An alert waits after the repair of its likely cause. It must not wait again when its own consequence ends.
seed: 812882
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 2820
events:
- LayerFault: {span: 03:20:49-03:33:20, node: n1, layer: DISK}
- LayerFault: {span: 03:20:56-03:38:54, node: n1, layer: CACHE}
- LayerFault: {span: 03:22:30-03:36:31, node: n1, layer: PROBE}
