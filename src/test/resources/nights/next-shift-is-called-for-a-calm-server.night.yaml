# an alert escalates while its readings are normal: ops-b-phone gets "escalated nodes_unreachable tocsin" at 03:45:27 (ops-b is on call now, in place of ops-a)
seed: 1336027
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: test, place: sw5}
  - {name: n7, team: shop, env: test, place: sw1}
  - {name: n9, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: test, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 2340
events:
- LaterCall: {span: 03:00:00, person: ops-a, after: 540}
- Outage: {span: 03:27:05-03:28:49, nodes: [n10, n9, n12, n5, n7]}
- Outage: {span: 03:30:29-03:32:04, nodes: [n10, n9, n12, n5, n7]}
- Outage: {span: 03:33:37-03:35:12, nodes: [n10, n9, n12, n5, n7]}
- Outage: {span: 03:36:14-03:38:10, nodes: [n10, n9, n12, n5, n7]}
