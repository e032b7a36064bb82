# The first default level of an outage must not come early for a server that gets that escalation later.
seed: 810825
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n10, team: shop, env: prod, place: sw3}
  - {name: n15, team: shop, env: prod, place: sw6}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw13}
  - {name: n14, team: db, env: prod, place: sw9}
  - {name: n11, team: db, env: prod, place: sw14}
  - {name: n30, team: web, env: prod, place: sw10}
  - {name: n2, team: web, env: prod, place: sw6}
  - {name: n3, team: web, env: prod, place: sw8}
  - {name: n29, team: web, env: prod, place: sw2}
  - {name: n20, team: shop, env: prod, place: sw6}
  - {name: n21, team: web, env: prod, place: sw7}
  - {name: n22, team: db, env: prod, place: sw11}
  - {name: n9, team: web, env: test, place: sw12}
  - {name: n32, team: shop, env: prod, place: sw9}
  - {name: n4, team: web, env: prod, place: sw14}
  - {name: n28, team: db, env: prod, place: sw8}
  - {name: n18, team: db, env: prod, place: sw10}
  - {name: n25, team: shop, env: prod, place: sw2}
  - {name: n24, team: shop, env: prod, place: sw2}
  - {name: n1, team: web, env: prod, place: sw11}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n31, team: shop, env: prod, place: sw12}
  - {name: n12, team: web, env: prod, place: sw13}
  - {name: n17, team: db, env: prod, place: sw2}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n13, team: db, env: prod, place: sw2}
  - {name: n27, team: db, env: prod, place: sw8}
  - {name: n19, team: db, env: prod, place: sw12}
  - {name: n26, team: web, env: prod, place: sw6}
  - {name: n23, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:08:00-09:40:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [manager], after: 1080, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- Outage: {span: 03:07:00-03:15:00, nodes: [n10, n15, n7, n6, n5, n14, n11]}
- OutageResponse: {span: 03:08:03, kind: ACKNOWLEDGE, choice: 242}
- Chosen: {span: 03:08:03, receiver: shop-pager, alert: "nodes_down n10 and others"}
- Outage: {span: 03:08:14-03:17:14, nodes: [n30, n2, n3, n29]}
- Outage: {span: 03:17:13-03:26:13, nodes: [n32, n4, n28, n18, n25]}
- Outage: {span: 03:17:20-03:22:20, nodes: [n10, n15]}
