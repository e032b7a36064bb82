# An alert resolves while another one that its messages have named still fails.
seed: 1445
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n8, team: web, env: prod, place: sw2}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n24, team: web, env: test, place: sw1}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n13, team: web, env: prod, place: sw2}
  - {name: n32, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n31, team: shop, env: prod, place: sw3}
  - {name: n29, team: db, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: n19, team: db, env: prod, place: sw1}
  - {name: n12, team: web, env: prod, place: sw5}
  - {name: n27, team: shop, env: prod, place: sw6}
  - {name: n26, team: shop, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw4}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n30, team: db, env: prod, place: sw1}
  - {name: n1, team: web, env: prod, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n25, team: web, env: prod, place: sw2}
  - {name: n10, team: db, env: prod, place: sw6}
  - {name: n23, team: shop, env: prod, place: sw5}
  - {name: n18, team: db, env: test, place: sw4}
  - {name: n28, team: web, env: prod, place: sw2}
  - {name: n22, team: web, env: prod, place: sw3}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: n6, team: shop, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1380, every: 1080}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:31:00, receivers: [web-chat], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- Outage: {span: 03:08:00-03:14:00, nodes: [n8, n11, n24, n17, n13, n32, n4]}
- OutageResponse: {span: 03:09:09, kind: ACKNOWLEDGE, choice: 132}
- Chosen: {span: 03:09:09, receiver: pagerduty, alert: "nodes_down n11 and others"}
- Outage: {span: 03:09:24-03:19:24, nodes: [n31, n29, n7, n15, n19, n12]}
- OutageResponse: {span: 03:11:13, kind: ACKNOWLEDGE, choice: 119}
- Chosen: {span: 03:11:13, receiver: web-chat, alert: "nodes_down n11 and others"}
- Outage: {span: 04:25:00-04:29:00, nodes: [n8, n11, n24, n17]}
- Outage: {span: 04:25:39-04:34:39, nodes: [n5]}
