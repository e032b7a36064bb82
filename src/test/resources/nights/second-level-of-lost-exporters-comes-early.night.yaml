# a call is not due: manager-phone gets "escalated nodes_down n1 and others" at 03:44:14 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1361004
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:40:00-09:40:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 1320, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- LostExporter: {span: 03:23:40-03:47:49, node: n10}
- LostExporter: {span: 03:23:40-03:47:49, node: n6}
- LostExporter: {span: 03:23:40-03:47:49, node: n8}
- LostExporter: {span: 03:23:40-03:47:49, node: n1}
- LostExporter: {span: 03:23:40-03:47:49, node: n15}
