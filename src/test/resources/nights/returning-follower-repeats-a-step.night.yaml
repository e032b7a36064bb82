# A problem returns as a follower, and outlasts its leader. It must not repeat the step that it has taken.
seed: 20102
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4920
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- LayerFault: {span: 03:30:51-03:31:58, node: n3, layer: PROBE}
- Outage: {span: 03:35:10-03:37:03, nodes: [site1]}
- LayerFault: {span: 03:35:33-03:36:13, node: n3, layer: PROBE}
- LayerFault: {span: 03:36:53-03:45:20, node: n3, layer: PROBE}
