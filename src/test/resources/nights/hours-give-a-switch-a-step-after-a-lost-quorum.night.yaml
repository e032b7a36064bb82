# a call is not due: shop-a-phone gets "fired nodes_unreachable switch sw3" at 03:32 (switch sw3 may be down: n1 and n10 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1413237
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3, appTeam: shop}
  - {name: n2, team: db, env: prod, place: sw6}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:32:00-27:27:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 960, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:10:00-03:31:00, receivers: [web-chat], steps: [{to: [web-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:21:02-03:36:36, nodes: [n1]}
- Outage: {span: 03:21:32-03:36:36, nodes: [n10]}
- LayerFault: {span: 03:22:33-03:27:28, node: n2, layer: PROBE}
