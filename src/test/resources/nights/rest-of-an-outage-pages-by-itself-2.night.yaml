# a server of an outage is notified by itself: pagerduty gets "fired node_failure site2" at 03:50 (nodes_down site1 and others is over; the alert still stands)
seed: 1323712
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n8, team: db, env: prod, place: sw6}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n12, team: db, env: prod, place: sw4}
  - {name: n13, team: db, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw3}
  - {name: n16, team: shop, env: prod, place: sw4}
  - {name: n17, team: shop, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw5}
  - {name: n20, team: db, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:44:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- Outage: {span: 03:30:21-04:10:13, nodes: [site5, site4, site3, site2, site1]}
- Outage: {span: 03:31:05-03:44:26, nodes: [n19, n18, n6, n15, n11]}
