# a call is not due: db-lead-phone gets "fired nodes_down n10 and others" at 03:32 (7 of 16 servers went down at 03:15 UTC: n10, n14, n17 and 4 more (you are notified because it causes alerts that are routed to you))
seed: 1301965
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n18, team: db, env: prod, place: sw13}
  - {name: n14, team: db, env: prod, place: sw9}
  - {name: n10, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: prod, place: sw12}
  - {name: n2, team: db, env: test, place: sw4}
  - {name: n13, team: shop, env: prod, place: sw14}
  - {name: n5, team: db, env: prod, place: sw14}
  - {name: n23, team: shop, env: prod, place: sw13}
  - {name: n28, team: shop, env: prod, place: sw5}
  - {name: n29, team: db, env: prod, place: sw10}
  - {name: n16, team: shop, env: prod, place: sw8}
  - {name: n19, team: shop, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw9}
  - {name: n6, team: db, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:32:00-27:29:00, receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:32:00-27:29:00, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1020}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:32:00-27:29:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- Outage: {span: 03:06:59-03:08:47, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:10:09-03:12:01, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:13:52-03:15:03, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:16:10-03:17:23, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:21:50-03:23:21, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:24:55-03:39:55, nodes: [n17, n4, n18, n14, n10, n8, n2]}
- Outage: {span: 03:25:52-03:32:52, nodes: [n13]}
- Answer: {span: 03:28:32, choice: 501, lasts: 118}
- Chosen: {span: 03:28:32, receiver: db-chat, alert: "nodes_down n10 and others"}
