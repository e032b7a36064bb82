# a call is not due: manager-phone gets "escalated nodes_down n14 and others" at 03:24:26 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1401808
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n14, team: web, env: prod, place: sw5}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: n8, team: shop, env: prod, place: sw10}
  - {name: n9, team: db, env: prod, place: sw6}
  - {name: n25, team: shop, env: prod, place: sw6}
  - {name: n13, team: web, env: prod, place: sw6}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n22, team: web, env: prod, place: sw6}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:27:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-09:40:00, receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:24:00-03:27:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 960, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- Outage: {span: 03:08:51-03:10:46, nodes: [n14, n21, n8, n9, n25]}
- Outage: {span: 03:21:20-03:32:20, nodes: [n14, n21, n8, n9, n25]}
