# a server of an outage is notified by itself: pagerduty gets "fired node_failure n27" at 03:30:15 (nodes_down n1 and others is over; the alert still stands)
seed: 107
installation:
  teams: [db, shop]
  nodes:
  - {name: n31, team: db, env: prod, place: sw2}
  - {name: n30, team: db, env: prod, place: sw3}
  - {name: n29, team: db, env: prod, place: sw3}
  - {name: n1, team: db, env: prod, place: sw6}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw1}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n23, team: db, env: prod, place: sw7}
  - {name: n27, team: db, env: prod, place: sw4}
  - {name: n24, team: db, env: prod, place: sw7}
  - {name: n22, team: db, env: prod, place: sw2}
  - {name: n17, team: db, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw6}
  - {name: n25, team: shop, env: prod, place: sw7}
  - {name: n13, team: shop, env: prod, place: sw3}
  - {name: n20, team: shop, env: prod, place: sw3}
  - {name: n28, team: db, env: prod, place: sw4}
  - {name: n8, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:28:00-03:32:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- Outage: {span: 03:19:34-03:24:34, nodes: [n31, n30, n1, n15, n11]}
- Outage: {span: 03:19:59-03:31:59, nodes: [n10, n4, n23, n27, n24]}
