# a call is repeated: manager-phone gets "escalated nodes_down n1 and others" at 03:32:51 (No acknowledgment after 30 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1393377
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw7}
  - {name: n16, team: db, env: test, place: sw7}
  - {name: n17, team: web, env: prod, place: sw8}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n19, team: web, env: prod, place: sw2}
  - {name: n20, team: web, env: test, place: sw4}
  - {name: n21, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 1320, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:27:00-04:16:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- Outage: {span: 03:02:16-03:35:05, nodes: [n15, n6, n2, n21, n1, n5]}
