# A proxy outlasts the repair of a disk. Its steps count from when it pages again.
seed: 820228
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 840
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- LayerFault: {span: 03:10:00-03:14:10, node: n4, layer: DISK}
- LayerFault: {span: 03:10:24-03:25:23, node: n2, layer: PROXY}
