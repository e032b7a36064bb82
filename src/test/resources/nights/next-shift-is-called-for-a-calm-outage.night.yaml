# an alert escalates while its readings are normal: ops-b-phone gets "escalated nodes_unreachable tocsin" at 03:23:54 (ops-b is on call now, in place of ops-a)
seed: 1321134
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw9}
  - {name: n3, team: shop, env: prod, place: sw7}
  - {name: n5, team: shop, env: test, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw9}
  - {name: n9, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 1140
events:
- LaterCall: {span: 03:00:00, person: ops-a, after: 600}
- Outage: {span: 03:04:51-03:06:08, nodes: [n8, n9, n5, n2, n3]}
- Outage: {span: 03:07:40-03:09:16, nodes: [n8, n9, n5, n2, n3]}
- Outage: {span: 03:11:04-03:12:48, nodes: [n8, n9, n5, n2, n3]}
- Outage: {span: 03:13:46-03:15:07, nodes: [n8, n9, n5, n2, n3]}
