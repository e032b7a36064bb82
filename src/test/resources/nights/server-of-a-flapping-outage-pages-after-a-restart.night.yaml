# a server of an outage is notified by itself: pagerduty gets "fired node_failure n9" at 03:32:09 (n9 is down: nothing heard since 03:31 UTC, n9:9100 cannot be reached (flapping, 36 %: only its escalation is notified until its state is stable))
seed: 1365638
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n9, team: db, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw5}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n26, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw6}
  - {name: n16, team: db, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: n8, team: web, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n13, team: shop, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 2580
events:
- Outage: {span: 03:20:00-03:21:47, nodes: [n9, n20, n17, n26, n5]}
- Outage: {span: 03:23:38-03:25:03, nodes: [n9, n20, n17, n26, n5]}
- Restart: {span: 03:24:04}
- Outage: {span: 03:26:46-03:28:19, nodes: [n9, n20, n17, n26, n5]}
- Outage: {span: 03:29:19-03:30:38, nodes: [n9, n20, n17, n26, n5]}
- LayerFault: {span: 03:31:28-03:32:53, node: n26, layer: PROXY}
- Outage: {span: 03:31:34-03:33:16, nodes: [n9, n20, n17, n26, n5]}
