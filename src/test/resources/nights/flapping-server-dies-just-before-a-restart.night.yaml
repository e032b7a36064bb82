# resolved is the last word: n6 is dead, and slack does not know from 03:59:09 to 04:00:39
seed: 1389507
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw8}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw6}
  - {name: n16, team: shop, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw2}
  - {name: n18, team: db, env: test, place: sw6, appTeam: db}
  - {name: n19, team: shop, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw1}
  - {name: n21, team: db, env: prod, place: sw9}
  quorum: []
  rows: []
  windows: []
  handover: 4860
events:
- Outage: {span: 03:21:50-03:42:58, nodes: [n6]}
- Outage: {span: 03:49:32-03:51:18, nodes: [n19, n1, n15, n6, n3]}
- Outage: {span: 03:52:11-03:54:05, nodes: [n19, n1, n15, n6, n3]}
- Outage: {span: 03:55:52-03:57:28, nodes: [n19, n1, n15, n6, n3]}
- Outage: {span: 03:59:09-04:15:24, nodes: [n19, n1, n15, n6, n3]}
- Restart: {span: 03:59:45}
