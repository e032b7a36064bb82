# a server of an outage is notified by itself: pagerduty gets "fired node_failure n10" at 03:15:38 (n10 is down: nothing heard since 03:14 UTC, n10:9100 cannot be reached (2 alerts in this incident, also n1))
seed: 1403172
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw8}
  - {name: n10, team: shop, env: prod, place: sw9}
  - {name: n11, team: shop, env: test, place: sw3}
  - {name: n12, team: db, env: prod, place: sw7}
  - {name: n13, team: db, env: test, place: sw5}
  - {name: n14, team: shop, env: test, place: sw5}
  - {name: n15, team: db, env: test, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 540
events:
- Outage: {span: 03:14:28-03:16:19, nodes: [n6, n1, n14, n8, n10]}
- Relabel: {span: 03:14:38, node: n10, team: db}
- Restart: {span: 03:14:38}
