# a call is not due: ops-b-phone gets "escalated nodes_down n18 and others" at 03:25:49 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1302005
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw7}
  - {name: n27, team: web, env: prod, place: sw7}
  - {name: n18, team: web, env: prod, place: sw8}
  - {name: n28, team: db, env: prod, place: sw3}
  - {name: n30, team: web, env: prod, place: sw2}
  - {name: n32, team: shop, env: prod, place: sw7}
  - {name: n29, team: db, env: prod, place: sw7}
  - {name: n17, team: web, env: prod, place: sw7}
  - {name: n21, team: shop, env: prod, place: sw4}
  - {name: n7, team: web, env: prod, place: sw2}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n25, team: shop, env: prod, place: sw5}
  - {name: n22, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:47:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 780}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:19:52-03:21:52, nodes: [n24, n3]}
- Outage: {span: 03:20:29-03:32:29, nodes: [n27, n18, n28, n30, n32, n29]}
