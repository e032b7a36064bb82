# a call is not due: ops-a-phone gets "escalated nodes_down n10 and others" at 03:31:02 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1345465
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n22, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw7}
  - {name: n8, team: web, env: test, place: sw9}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n29, team: web, env: prod, place: sw5}
  - {name: n24, team: shop, env: test, place: sw10}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n26, team: db, env: prod, place: sw8}
  - {name: n30, team: shop, env: prod, place: sw11}
  - {name: n28, team: web, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-04:21:00, receivers: [shop-chat], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1320, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- Outage: {span: 03:25:27-03:35:27, nodes: [n22, n10, n8, n3, n29]}
