# somebody off the route is called: ops-a-phone gets "fired node_failure n5" at 03:40 (nodes_down n14 and others is over; the alert still stands)
seed: 1302937
installation:
  teams: [db, shop]
  nodes:
  - {name: n11, team: db, env: prod, place: sw9}
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n32, team: db, env: prod, place: sw9}
  - {name: n30, team: db, env: prod, place: sw9}
  - {name: n4, team: db, env: prod, place: sw10}
  - {name: n15, team: db, env: prod, place: sw11}
  - {name: n27, team: shop, env: prod, place: sw11}
  - {name: n21, team: shop, env: prod, place: sw10}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n18, team: shop, env: prod, place: sw11}
  - {name: n31, team: db, env: prod, place: sw1}
  - {name: n19, team: db, env: prod, place: sw5}
  - {name: n25, team: db, env: prod, place: sw7}
  - {name: n29, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n13, team: shop, env: prod, place: sw9}
  - {name: n23, team: db, env: prod, place: sw4}
  - {name: n12, team: shop, env: test, place: sw9}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:34:00-27:25:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1440, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:18:00-03:19:18, nodes: [n11, n8, n5, n16, n32, n30, n4]}
- Outage: {span: 03:21:18-03:22:31, nodes: [n11, n8, n5, n16, n32, n30, n4]}
- Outage: {span: 03:24:14-03:25:33, nodes: [n11, n8, n5, n16, n32, n30, n4]}
- Outage: {span: 03:27:00-03:29:08, nodes: [site3, site2, site1, n15, n27]}
- Outage: {span: 03:27:19-03:28:47, nodes: [n11, n8, n5, n16, n32, n30, n4]}
- Outage: {span: 03:33:23-03:43:23, nodes: [n5]}
- Outage: {span: 03:33:25-03:39:25, nodes: [n21, n14, n18, n31]}
