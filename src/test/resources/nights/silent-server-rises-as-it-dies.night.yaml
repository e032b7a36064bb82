# somebody off the route is called: pagerduty gets "fired node_silent n5" at 03:31:30 (nodes_silent all nodes no longer explains the alert)
seed: 1346092
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 600
events:
- LostExporter: {span: 03:25:55-03:51:30, node: n5}
- Outage: {span: 03:30:10-03:51:45, nodes: [site3, site2, site1]}
- Outage: {span: 03:31:30-03:51:30, nodes: [n5]}
