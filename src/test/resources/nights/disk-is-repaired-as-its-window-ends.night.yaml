# a separate fault is hidden: nothing explains node_failure site1, and slack is not told from 03:39 to 03:39:05
seed: 1382987
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows:
  - {span: 03:10:00-03:39:00, matchers: [{label: team, values: [db]}]}
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- LayerFault: {span: 03:33:07-03:39:00, node: n1, layer: DISK}
- Outage: {span: 03:34:20-03:48:02, nodes: [site1]}
