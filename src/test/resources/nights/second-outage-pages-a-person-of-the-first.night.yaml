# a call is not due: db-a-phone gets "fired nodes_down n11 and others" at 03:24:02 (5 of 24 servers went down at 03:18 UTC: n11, n19, n28 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1358445
installation:
  teams: [db, shop]
  nodes:
  - {name: n17, team: shop, env: prod, place: sw2}
  - {name: n31, team: shop, env: prod, place: sw3}
  - {name: n29, team: db, env: prod, place: sw10}
  - {name: n20, team: db, env: prod, place: sw4}
  - {name: n16, team: db, env: prod, place: sw1}
  - {name: n12, team: shop, env: prod, place: sw1}
  - {name: n18, team: db, env: prod, place: sw7}
  - {name: n30, team: shop, env: prod, place: sw3}
  - {name: n13, team: db, env: prod, place: sw11}
  - {name: n23, team: db, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n27, team: db, env: prod, place: sw3}
  - {name: n11, team: db, env: test, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw9}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n28, team: shop, env: prod, place: sw10}
  - {name: n3, team: db, env: prod, place: sw11}
  - {name: n15, team: db, env: prod, place: sw3}
  - {name: n25, team: db, env: prod, place: sw4}
  - {name: n24, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw10}
  - {name: n22, team: db, env: test, place: sw3}
  - {name: n2, team: db, env: prod, place: sw11}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-03:37:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 840, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- Outage: {span: 03:05:00-03:06:55, nodes: [n17, n31, n29, n20, n16, n12, n18]}
- Outage: {span: 03:07:50-03:09:46, nodes: [n17, n31, n29, n20, n16, n12, n18]}
- Outage: {span: 03:10:37-03:12:12, nodes: [n17, n31, n29, n20, n16, n12, n18]}
- Outage: {span: 03:14:02-03:16:09, nodes: [n17, n31, n29, n20, n16, n12, n18]}
- Outage: {span: 03:15:32-03:23:32, nodes: [n27]}
- Outage: {span: 03:18:41-03:27:41, nodes: [n17, n31, n29, n20, n16, n12, n18]}
- Outage: {span: 03:19:10-03:28:10, nodes: [n11, n6, n19, n4, n28]}
