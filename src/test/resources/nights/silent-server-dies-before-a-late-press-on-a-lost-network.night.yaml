# a response covers what was not shown: n1 is dead, and slack does not know from 03:28:17 to 03:29:47
seed: 1431508
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3660
events:
- LostExporter: {span: 03:21:24-03:39:46, node: n1}
- Outage: {span: 03:24:26-03:40:06, nodes: [site1]}
- Outage: {span: 03:24:51-03:32:06, nodes: [n6, n7]}
- Outage: {span: 03:26:46-03:39:46, nodes: [n1]}
- Press: {span: 03:28:17, choice: 989, late: 168}
- Chosen: {span: 03:28:17, receiver: slack, alert: "nodes_unreachable tocsin"}
