# the guard acts: it releases an alert from 03:13:06 to 03:13:06
seed: 1429465
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n24, team: db, env: prod, place: sw10}
  - {name: n21, team: db, env: prod, place: sw10}
  - {name: n5, team: db, env: prod, place: sw9}
  - {name: n27, team: db, env: prod, place: sw1}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n28, team: db, env: prod, place: sw4}
  - {name: n4, team: web, env: prod, place: sw4}
  - {name: n30, team: web, env: prod, place: sw8}
  - {name: n12, team: web, env: prod, place: sw10}
  - {name: n22, team: shop, env: prod, place: sw9}
  - {name: n14, team: shop, env: prod, place: sw7}
  - {name: n15, team: web, env: prod, place: sw9}
  - {name: n16, team: web, env: prod, place: sw1}
  - {name: n9, team: shop, env: prod, place: sw10}
  quorum: []
  rows: []
  windows: []
  handover: 4620
events:
- Outage: {span: 03:03:00-03:05:38, nodes: [n24, n21, n5, n27, n1]}
- OutageResponse: {span: 03:04:00-05:04:00, kind: SILENCE, choice: 700}
- Chosen: {span: 03:04:00, receiver: pagerduty, alert: "nodes_down n1 and others"}
- Outage: {span: 03:04:17-03:12:17, nodes: [n28, n4]}
- Outage: {span: 03:06:37-03:12:37, nodes: [n24, n21, n5, n27, n1]}
- Outage: {span: 03:07:15-03:15:15, nodes: [n12]}
