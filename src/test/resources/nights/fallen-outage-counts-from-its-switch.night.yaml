# a call is not due: ops-b-phone gets "escalated nodes_down n14 and others" at 03:30:18 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1373122
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n14, team: db, env: prod, place: sw2}
  - {name: n15, team: web, env: prod, place: sw3}
  - {name: n16, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 1260
events:
- Outage: {span: 03:24:13-03:25:42, nodes: [n14, n7]}
- LostExporter: {span: 03:24:44-03:51:51, node: n2}
- LostExporter: {span: 03:24:44-03:51:51, node: n15}
- LostExporter: {span: 03:24:44-03:51:51, node: n16}
