# a call is not due: ops-b-phone gets "escalated nodes_down n1 and others" at 03:37:20 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1335385
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n15, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n25, team: db, env: prod, place: sw2}
  - {name: n26, team: db, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw5}
  - {name: n16, team: shop, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw5}
  - {name: n23, team: web, env: prod, place: sw5}
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw5}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n2, team: shop, env: prod, place: sw8}
  - {name: n5, team: db, env: test, place: sw4}
  - {name: n22, team: web, env: prod, place: sw7}
  - {name: n32, team: shop, env: prod, place: sw5}
  - {name: n9, team: web, env: prod, place: sw6}
  - {name: n24, team: shop, env: prod, place: sw2}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n30, team: web, env: prod, place: sw8}
  - {name: n31, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-13:23:00, receivers: [noc], steps: [{to: [noc], after: 1680, every: 1680}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- Outage: {span: 03:31:51-03:39:51, nodes: [n13, n23, n1, n18, n6]}
- Outage: {span: 03:32:00-03:34:00, nodes: [n15, n3, n25, n26, n7]}
