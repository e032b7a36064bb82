# a step is missed: InstanceDown fires, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:42:34 to 03:58:33
seed: 930898
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n4, team: db, env: prod, place: sw6}
  quorum: []
  rows: []
  windows: []
  handover: 5400
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3, n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2, n4]}
- Outage: {span: 03:27:09-04:03:02, nodes: [n3], prometheus: true}
- LayerFault: {span: 03:27:33-03:45:18, node: n4, layer: PROBE}
