# A switch joins an outage in the second in which a team's step is due. That step must be sent.
seed: 8705
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n11, team: db, env: prod, place: sw12}
  - {name: n23, team: db, env: prod, place: sw10}
  - {name: n31, team: db, env: prod, place: sw1}
  - {name: n32, team: db, env: prod, place: sw7}
  - {name: n17, team: db, env: prod, place: sw8}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n1, team: db, env: prod, place: sw8}
  - {name: n30, team: db, env: prod, place: sw7}
  - {name: n25, team: web, env: prod, place: sw6}
  - {name: n20, team: shop, env: prod, place: sw7}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n2, team: web, env: test, place: sw2}
  - {name: n9, team: db, env: prod, place: sw11}
  - {name: n5, team: db, env: test, place: sw7}
  - {name: n13, team: db, env: prod, place: sw3}
  - {name: n28, team: web, env: prod, place: sw3}
  - {name: n21, team: web, env: prod, place: sw4}
  - {name: n8, team: db, env: prod, place: sw8}
  - {name: n7, team: db, env: prod, place: sw8}
  - {name: n29, team: shop, env: prod, place: sw2}
  - {name: n10, team: web, env: test, place: sw8}
  - {name: n16, team: web, env: prod, place: sw11}
  - {name: n26, team: db, env: test, place: sw12}
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 720, every: 1200}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- Outage: {span: 03:15:36-03:16:46, nodes: [n11, n23, n31, n32, n17, n14]}
- Outage: {span: 03:17:53-03:19:03, nodes: [n11, n23, n31, n32, n17, n14]}
- Outage: {span: 03:20:50-03:22:29, nodes: [n11, n23, n31, n32, n17, n14]}
- Outage: {span: 03:23:34-03:27:34, nodes: [n11, n23, n31, n32, n17, n14]}
- OutageResponse: {span: 03:24:35-05:24:35, kind: SILENCE, choice: 478}
- Chosen: {span: 03:24:35, receiver: pagerduty, alert: "nodes_down n11 and others"}
- Outage: {span: 03:24:43-03:35:43, nodes: [n30, n25, n20, n19, n9, n5]}
