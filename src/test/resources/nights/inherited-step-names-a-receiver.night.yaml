# The step that a team inherits names one of its receivers, who gets one message for both.
seed: 811765
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw9}
  - {name: n19, team: db, env: prod, place: sw6}
  - {name: n23, team: web, env: test, place: sw2}
  - {name: n29, team: web, env: prod, place: sw4}
  - {name: n27, team: shop, env: prod, place: sw9}
  - {name: n26, team: shop, env: prod, place: sw4}
  - {name: n16, team: web, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n14, team: web, env: prod, place: sw6}
  - {name: n17, team: web, env: prod, place: sw2}
  - {name: n15, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw4}
  - {name: n12, team: shop, env: test, place: sw9}
  - {name: n22, team: shop, env: prod, place: sw4}
  - {name: n30, team: web, env: prod, place: sw8}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n25, team: db, env: prod, place: sw3}
  - {name: n9, team: web, env: prod, place: sw1}
  - {name: n32, team: shop, env: test, place: sw8}
  - {name: n10, team: web, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n21, team: shop, env: prod, place: sw8}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n31, team: shop, env: prod, place: sw6}
  - {name: n24, team: shop, env: prod, place: sw9}
  - {name: n28, team: db, env: prod, place: sw7}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n8, team: web, env: test, place: sw5}
  - {name: n20, team: shop, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw8}
  - {name: n7, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:19:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:13:00-03:14:46, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:16:11-03:17:34, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:18:40-03:20:35, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:21:57-03:23:25, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:24:19-03:25:49, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:27:19-03:28:57, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:30:03-03:31:58, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:33:53-03:36:34, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:34:35-03:45:35, nodes: [n18, n1, n14, n17, n15, n5, n12]}
- OutageResponse: {span: 03:34:51-05:34:51, kind: SILENCE, choice: 589}
- Outage: {span: 03:38:08-03:48:08, nodes: [n4, n19, n23, n29, n27]}
- Outage: {span: 03:38:41-03:48:41, nodes: [n30]}
