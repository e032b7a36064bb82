# a call is not due: ops-a-phone gets "escalated nodes_down n11 and others" at 03:26:41 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1303272
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n28, team: db, env: prod, place: sw5}
  - {name: n20, team: db, env: prod, place: sw5}
  - {name: n25, team: web, env: prod, place: sw5}
  - {name: n32, team: shop, env: prod, place: sw4}
  - {name: n16, team: shop, env: prod, place: sw2}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n12, team: shop, env: prod, place: sw6}
  - {name: n30, team: shop, env: test, place: sw2}
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n29, team: shop, env: prod, place: sw6}
  - {name: n14, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:47:00-27:43:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:10:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1140}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:20:00-03:22:54, nodes: [n28, n20]}
- Outage: {span: 03:21:21-03:28:21, nodes: [n25, n32, n16, n11]}
