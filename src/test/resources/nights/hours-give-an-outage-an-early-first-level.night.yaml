# a call is not due: ops-a-phone gets "escalated nodes_down n13 and others" at 03:26:37 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1423284
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw2, appTeam: shop}
  - {name: n21, team: shop, env: prod, place: sw5}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:22:00-03:34:00, receivers: [db-chat], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:19:00-03:44:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- Outage: {span: 03:21:02-03:57:08, nodes: [n9, n3, n13, n2, n16]}
