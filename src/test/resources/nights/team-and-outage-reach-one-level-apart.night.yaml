# a call is repeated: manager-phone gets "escalated nodes_down n12 and others" at 03:48:05 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1306207
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw6}
  - {name: n8, team: db, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw4}
  - {name: n10, team: db, env: test, place: sw5}
  - {name: n11, team: shop, env: test, place: sw5, appTeam: db}
  - {name: n12, team: db, env: prod, place: sw4}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- LayerFault: {span: 03:23:53-03:24:58, node: n3, layer: DATABASE}
- LayerFault: {span: 03:26:35-03:27:29, node: n3, layer: DATABASE}
- LayerFault: {span: 03:28:54-03:30:14, node: n3, layer: DATABASE}
- LayerFault: {span: 03:31:15-03:32:07, node: n3, layer: DATABASE}
- Outage: {span: 03:32:45-04:08:55, nodes: [n3, n4, n12, n6, n9]}
