# a server of an outage is notified by itself: pagerduty gets "fired node_failure n30" at 03:19:38 (n30 is down: nothing heard since 03:18 UTC, n30:9100 cannot be reached (flapping, 37 %: only its escalation is notified until its state is stable))
seed: 1394154
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw5}
  - {name: n11, team: db, env: prod, place: sw4}
  - {name: n30, team: db, env: prod, place: sw1}
  - {name: n14, team: shop, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: n5, team: web, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw3}
  - {name: n13, team: web, env: prod, place: sw5}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3060
events:
- Outage: {span: 03:07:49-03:09:18, nodes: [n6, n11, n30, n14, n15]}
- Restart: {span: 03:08:20}
- Outage: {span: 03:10:18-03:11:55, nodes: [n6, n11, n30, n14, n15]}
- Outage: {span: 03:13:30-03:14:47, nodes: [n6, n11, n30, n14, n15]}
- Outage: {span: 03:15:56-03:17:55, nodes: [n6, n11, n30, n14, n15]}
- Outage: {span: 03:19:03-03:20:32, nodes: [n6, n11, n30, n14, n15]}
- Outage: {span: 03:26:52-03:31:52, nodes: [n14]}
- Restart: {span: 03:26:58}
