# a call is not due: shop-a-phone gets "fired nodes_down n14 and others" at 03:32:30 (6 of 12 servers went down at 03:20 UTC: n14, n19, n26 and 3 more (you are notified because it causes alerts that are routed to you))
seed: 1350485
installation:
  teams: [db, shop]
  nodes:
  - {name: n10, team: db, env: prod, place: sw11}
  - {name: n15, team: db, env: prod, place: sw10}
  - {name: n29, team: db, env: prod, place: sw8}
  - {name: n9, team: db, env: prod, place: sw2}
  - {name: n25, team: db, env: prod, place: sw2}
  - {name: n14, team: shop, env: prod, place: sw11}
  - {name: n32, team: shop, env: prod, place: sw1}
  - {name: n31, team: db, env: prod, place: sw7}
  - {name: n19, team: shop, env: prod, place: sw3}
  - {name: n26, team: shop, env: prod, place: sw3}
  - {name: n28, team: db, env: test, place: sw7}
  - {name: n12, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:32:00-03:44:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- Outage: {span: 03:20:00-03:32:00, nodes: [n10]}
- Outage: {span: 03:20:41-03:32:41, nodes: [n14, n32, n31, n19, n26, n28]}
