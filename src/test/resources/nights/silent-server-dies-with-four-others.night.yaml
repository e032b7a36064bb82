# a server of an outage is notified by itself: pagerduty gets "fired node_failure n7" at 03:25:31 (n7 is down: nothing heard since 03:24 UTC, n7:9100 cannot be reached (5 alerts in this incident, also n12, n19, n32, n6))
seed: 1379102
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n23, team: shop, env: prod, place: sw3}
  - {name: n10, team: shop, env: prod, place: sw10}
  - {name: n21, team: db, env: prod, place: sw10}
  - {name: n19, team: shop, env: prod, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw10}
  - {name: n32, team: shop, env: prod, place: sw10}
  - {name: n12, team: shop, env: prod, place: sw6}
  quorum: []
  rows: []
  windows: []
  handover: 2340
events:
- LostExporter: {span: 03:18:59-03:33:56, node: n12}
- Outage: {span: 03:24:56-03:33:56, nodes: [n6, n7, n32, n19, n12]}
