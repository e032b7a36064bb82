# a call is not due: ops-a-phone gets "escalated nodes_down n10 and others" at 03:14:27 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1391385
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n32, team: web, env: prod, place: sw9}
  - {name: n27, team: db, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw7}
  - {name: n5, team: shop, env: prod, place: sw8}
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n19, team: web, env: prod, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw8}
  - {name: n11, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:13:00-03:47:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- Outage: {span: 03:08:52-03:14:52, nodes: [n32, n27, n4, n5, n10]}
