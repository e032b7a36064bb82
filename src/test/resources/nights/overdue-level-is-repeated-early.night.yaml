# An alert outlasts a repair, and pages with a level that is overdue. The next repetition comes before its interval has passed.
seed: 814808
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw6}
  quorum: []
  rows: []
  windows: []
  handover: 840
events:
- LayerFault: {span: 03:17:01-03:55:30, node: n3, layer: PROBE}
- LayerFault: {span: 03:17:43-03:41:36, node: n3, layer: DISK}
- Outage: {span: 03:18:24-03:20:06, nodes: [n3]}
- Outage: {span: 03:24:40-03:25:43, nodes: [n3]}
