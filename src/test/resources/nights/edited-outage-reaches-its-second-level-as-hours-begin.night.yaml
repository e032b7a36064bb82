# a call is not due: manager-phone gets "escalated nodes_down n12 and others" at 03:41 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1390908
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n9, team: shop, env: prod, place: sw4}
  - {name: n11, team: shop, env: prod, place: sw1}
  - {name: n12, team: db, env: test, place: sw7}
  - {name: n13, team: db, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw9}
  - {name: n16, team: db, env: test, place: sw8}
  - {name: n17, team: web, env: prod, place: sw9}
  - {name: n18, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:19:41-04:00:39, nodes: [n17, n15, n12, n5, n16]}
- Edit: {span: 03:21:51, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [], groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], hours: 03:41:00-09:40:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}]}
