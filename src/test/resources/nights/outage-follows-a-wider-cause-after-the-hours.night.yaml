# a call is not due: shop-a-phone gets "fired nodes_down n11 and others" at 03:26:32 (8 of 18 servers went down at 03:18 UTC: n11, n22, n23 and 5 more (you are notified because it causes alerts that are routed to you))
seed: 14
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n16, team: shop, env: prod, place: sw1}
  - {name: n12, team: web, env: prod, place: sw6}
  - {name: n22, team: db, env: test, place: sw2}
  - {name: n26, team: db, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n30, team: web, env: prod, place: sw6}
  - {name: n11, team: web, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw4}
  - {name: n23, team: web, env: prod, place: sw4}
  - {name: n24, team: shop, env: prod, place: sw2}
  - {name: n21, team: shop, env: prod, place: sw5}
  - {name: n9, team: web, env: prod, place: sw3}
  - {name: n14, team: shop, env: prod, place: sw6}
  - {name: n15, team: shop, env: prod, place: sw5}
  - {name: n19, team: web, env: prod, place: sw3}
  - {name: n10, team: shop, env: prod, place: sw7}
  - {name: n27, team: web, env: prod, place: sw4}
  - {name: n1, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-03:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- Outage: {span: 03:15:05-03:27:05, nodes: [n1]}
- Outage: {span: 03:19:02-03:26:02, nodes: [n12]}
- Outage: {span: 03:19:06-03:27:06, nodes: [n22, n26, n3, n30, n11, n7, n23, n24]}
