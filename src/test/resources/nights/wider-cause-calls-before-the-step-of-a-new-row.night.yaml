# a call is not due: shop-a-phone gets "fired nodes_unreachable tocsin" at 03:15:17 (tocsin cannot reach 5 of 5 nodes, n4, n6, n7 and 2 more: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1332248
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:12:00-03:52:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- LostExporter: {span: 03:04:21-03:26:42, node: n6}
- LostExporter: {span: 03:04:21-03:26:42, node: n4}
- LostExporter: {span: 03:04:21-03:26:42, node: n7}
- Outage: {span: 03:04:23-03:27:06, nodes: [site2, site1]}
- Outage: {span: 03:14:42-03:26:42, nodes: [n6, n4, n7]}
