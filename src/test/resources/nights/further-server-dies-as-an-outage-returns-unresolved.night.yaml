# a route is not told: n5 is dead, and db-chat does not know from 03:33:33 to 03:35:03
seed: 1369745
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n22, team: db, env: test, place: sw13}
  - {name: n32, team: db, env: prod, place: sw8}
  - {name: n14, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw12}
  - {name: n29, team: db, env: prod, place: sw11}
  - {name: n7, team: shop, env: prod, place: sw12}
  - {name: n17, team: db, env: prod, place: sw12}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n25, team: web, env: prod, place: sw8}
  - {name: n20, team: shop, env: prod, place: sw12}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n27, team: db, env: prod, place: sw4}
  - {name: n28, team: shop, env: prod, place: sw12}
  - {name: n18, team: db, env: prod, place: sw11}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n30, team: web, env: prod, place: sw6}
  - {name: n23, team: shop, env: prod, place: sw8}
  - {name: n11, team: db, env: prod, place: sw11}
  - {name: n31, team: db, env: test, place: sw13}
  - {name: n16, team: shop, env: prod, place: sw12}
  - {name: n19, team: db, env: prod, place: sw8}
  - {name: n12, team: db, env: prod, place: sw11}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:15:00-03:16:31, nodes: [n22, n32, n14, n3, n29]}
- Outage: {span: 03:18:23-03:19:53, nodes: [n22, n32, n14, n3, n29]}
- Outage: {span: 03:21:06-03:22:36, nodes: [n22, n32, n14, n3, n29]}
- Outage: {span: 03:23:36-03:30:36, nodes: [n22, n32, n14, n3, n29]}
- Outage: {span: 03:24:27-03:33:27, nodes: [n7, n17, n2, n25, n20]}
- Outage: {span: 03:32:38-03:34:38, nodes: [n22, n32, n14, n3, n29]}
- Outage: {span: 03:32:58-03:37:58, nodes: [n5]}
