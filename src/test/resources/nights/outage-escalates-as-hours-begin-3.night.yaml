# a call is not due: ops-b-phone gets "escalated nodes_down n1 and others" at 03:48:43 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 930205
installation:
  teams: [db, shop]
  nodes:
  - {name: n28, team: db, env: prod, place: sw9}
  - {name: n1, team: db, env: test, place: sw4}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n23, team: db, env: prod, place: sw10}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n10, team: shop, env: prod, place: sw8}
  - {name: n29, team: db, env: prod, place: sw8}
  - {name: n25, team: shop, env: prod, place: sw6}
  - {name: n2, team: shop, env: prod, place: sw10}
  - {name: n6, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:46:00-09:40:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [manager], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- Outage: {span: 03:40:43-03:48:43, nodes: [n10]}
- Outage: {span: 03:41:00-03:51:00, nodes: [n28, n1, n7, n23]}
