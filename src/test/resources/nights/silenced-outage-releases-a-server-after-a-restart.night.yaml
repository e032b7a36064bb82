# a server of an outage is notified by itself: db-chat gets "fired node_failure n7" at 03:21:50 (nodes_down n23 and others no longer explains the alert)
seed: 1371317
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw4}
  - {name: n23, team: db, env: prod, place: sw5}
  - {name: n25, team: db, env: prod, place: sw3}
  - {name: n30, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: test, place: sw1}
  - {name: n26, team: db, env: prod, place: sw4}
  - {name: n12, team: db, env: prod, place: sw1}
  - {name: n17, team: web, env: prod, place: sw5}
  - {name: n7, team: db, env: prod, place: sw4}
  - {name: n29, team: shop, env: prod, place: sw5}
  - {name: n28, team: shop, env: prod, place: sw4}
  - {name: n27, team: shop, env: prod, place: sw3}
  - {name: n10, team: shop, env: prod, place: sw3}
  - {name: n31, team: web, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw5}
  - {name: n5, team: web, env: prod, place: sw5}
  - {name: n21, team: shop, env: prod, place: sw1}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n22, team: db, env: prod, place: sw3}
  - {name: n14, team: web, env: prod, place: sw2}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:39:00, receivers: [web-chat], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- Outage: {span: 03:12:00-03:14:18, nodes: [n4, n23, n25, n30, n6]}
- Outage: {span: 03:12:43-03:23:43, nodes: [n26, n12, n17, n7, n29]}
- Outage: {span: 03:15:20-03:22:20, nodes: [n27, n10, n31]}
- Outage: {span: 03:15:28-03:25:28, nodes: [n4, n23, n25]}
- Restart: {span: 03:18:10}
- Outage: {span: 03:18:11-03:42:24, nodes: [site1]}
- Press: {span: 03:21:50, silences: true, choice: 901}
- Chosen: {span: 03:21:50, receiver: db-chat, alert: "nodes_down n23 and others"}
