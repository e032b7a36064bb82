# a call is not due: shop-b-phone gets "fired nodes_down n1 and others" at 03:40:35 (reminder: still not acknowledged)
seed: 1419402
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw7}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n8, team: shop, env: prod, place: sw9}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:35:00-04:08:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 720, every: 600}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 1380
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 600}
- Outage: {span: 03:23:00-03:24:40, nodes: [n8]}
- Outage: {span: 03:25:48-03:28:54, nodes: [n1, n8]}
- Outage: {span: 03:26:35-03:50:02, nodes: [site1]}
- LostExporter: {span: 03:27:06-03:49:52, node: n5}
- LostExporter: {span: 03:27:06-03:49:52, node: n6}
