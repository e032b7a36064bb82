# a call is repeated: noc gets "escalated nodes_down n17 and others" at 03:16:59 (No acknowledgment after 9 minutes; to noc)
seed: 145
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n11, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw3}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n32, team: shop, env: prod, place: sw2}
  - {name: n24, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n26, team: web, env: prod, place: sw4}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n13, team: db, env: test, place: sw5}
  - {name: n22, team: db, env: prod, place: sw4}
  - {name: n23, team: shop, env: prod, place: sw4}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- RulesAddSteps: {span: 03:00:00}
- Outage: {span: 03:06:45-03:13:45, nodes: [n18, n11]}
- Restart: {span: 03:06:59}
- Outage: {span: 03:08:50-03:17:50, nodes: [n5, n17, n32, n24, n6]}
