# a call is not due: db-b-phone gets "fired nodes_down n27 and others" at 03:32:30 (5 of 14 servers went down at 03:31 UTC: n27, n28, n3 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1307985
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n9, team: web, env: prod, place: sw10}
  - {name: n3, team: shop, env: prod, place: sw6}
  - {name: n28, team: web, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw8}
  - {name: n10, team: web, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw13}
  - {name: n27, team: db, env: prod, place: sw1}
  - {name: n24, team: shop, env: prod, place: sw1}
  - {name: n32, team: web, env: prod, place: sw13}
  - {name: n11, team: web, env: prod, place: sw8}
  - {name: n21, team: shop, env: prod, place: sw10}
  - {name: n20, team: shop, env: prod, place: sw10}
  - {name: n19, team: shop, env: test, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-04:13:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- Outage: {span: 03:15:00-03:16:49, nodes: [n9, n3, n28, n7, n10, n4, n15]}
- Outage: {span: 03:18:46-03:20:26, nodes: [n9, n3, n28, n7, n10, n4, n15]}
- Outage: {span: 03:21:53-03:23:53, nodes: [n9, n3, n28, n7, n10, n4, n15]}
- Outage: {span: 03:25:26-03:28:11, nodes: [n9, n3, n28, n7, n10, n4, n15]}
- Outage: {span: 03:31:21-03:40:21, nodes: [n27]}
- Outage: {span: 03:31:23-03:41:23, nodes: [n9, n3, n28, n7]}
