# a call is repeated: manager-phone gets "escalated node_failure n4" at 03:56:30
seed: 1120012
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 4140
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- LayerFault: {span: 03:20:02-03:21:28, node: n2, layer: PROBE}
- LayerFault: {span: 03:24:39-03:41:29, node: n2, layer: PROBE}
- Outage: {span: 03:25:55-04:08:36, nodes: [n4], prometheus: true}
