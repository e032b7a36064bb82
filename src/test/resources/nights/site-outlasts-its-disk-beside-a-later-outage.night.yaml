# a step is missed: n4 has component_unhealthy, and oncall is not called by "oncall after 5m" from 03:14:30 to 03:20:30
seed: 1374334
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 2520
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- LayerFault: {span: 03:13:30-03:19:29, node: n4, layer: DISK}
- LayerFault: {span: 03:14:04-03:25:05, node: n4, layer: PROBE}
- LayerFault: {span: 03:14:18-03:19:19, node: n1, layer: DATABASE}
- Outage: {span: 03:15:02-03:25:17, nodes: [site5, site4, site3, site2, site1]}
- Outage: {span: 03:26:59-03:34:59, nodes: [n3, n4]}
