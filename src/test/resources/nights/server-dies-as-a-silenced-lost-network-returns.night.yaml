# a route is not told: n9 is dead, and slack does not know from 03:24:28 to 03:25:58
seed: 1426028
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw7}
  - {name: n3, team: web, env: prod, place: sw4}
  - {name: n4, team: shop, env: prod, place: sw8, appTeam: web}
  - {name: n5, team: shop, env: prod, place: sw4}
  - {name: n6, team: shop, env: test, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw4}
  - {name: n8, team: web, env: test, place: sw3}
  - {name: n9, team: web, env: prod, place: sw8}
  - {name: n10, team: shop, env: prod, place: sw9}
  - {name: n11, team: shop, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- Outage: {span: 03:13:17-03:21:17, nodes: [n2]}
- Outage: {span: 03:15:53-03:28:10, nodes: [n12, n3, n10, n8, n5, n7]}
- Press: {span: 03:17:03, silences: true, choice: 37}
- Chosen: {span: 03:17:03, receiver: slack, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:23:53-03:42:53, nodes: [n9]}
