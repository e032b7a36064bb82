# a call is not due: manager-phone gets "escalated nodes_down n10 and others" at 03:43:05 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1422625
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: n20, team: db, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n17, team: db, env: prod, place: sw2}
  - {name: n9, team: db, env: test, place: sw5}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n25, team: db, env: prod, place: sw2}
  - {name: n29, team: shop, env: prod, place: sw9}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n21, team: web, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw5}
  - {name: n12, team: web, env: prod, place: sw2}
  - {name: n15, team: db, env: prod, place: sw7}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n30, team: web, env: prod, place: sw8}
  - {name: n1, team: web, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:36:00-04:14:00, receivers: [db-chat], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-27:36:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-27:36:00, receivers: [noc], steps: [{to: [noc], after: 1320, every: 1320}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- Outage: {span: 03:26:45-03:29:10, nodes: [n7, n17]}
- Outage: {span: 03:27:45-03:35:45, nodes: [n4, n25]}
- Outage: {span: 03:30:48-03:33:48, nodes: [n7]}
- Outage: {span: 03:31:21-03:43:21, nodes: [n29, n16, n21, n10, n12]}
