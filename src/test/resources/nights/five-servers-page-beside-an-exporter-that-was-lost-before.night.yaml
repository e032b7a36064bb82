# a server of an outage is notified by itself: pagerduty gets "fired node_failure n4" at 03:21:52 (n4 is down: nothing heard since 03:21 UTC, n4:9100 cannot be reached (2 alerts in this incident, also n1))
seed: 1405924
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw14}
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw4}
  - {name: n9, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw4}
  - {name: n1, team: db, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw9}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4140
events:
- LostExporter: {span: 03:15:26-03:27:17, node: n1}
- Outage: {span: 03:21:17-03:27:17, nodes: [n6, n4, n9, n7, n1]}
