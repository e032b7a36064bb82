# a call is repeated: shop-a-phone gets "escalated nodes_down n16 and others" at 03:23:21 (No acknowledgment after 5 minutes; to shop-oncall (shop-a))
seed: 1428032
installation:
  teams: [db, shop]
  nodes:
  - {name: n28, team: db, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n16, team: db, env: prod, place: sw1}
  - {name: n25, team: shop, env: prod, place: sw4}
  - {name: n29, team: shop, env: prod, place: sw4}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2640
events:
- LostExporter: {span: 03:12:46-03:34:52, node: n29}
- LostExporter: {span: 03:12:46-03:34:52, node: n25}
- Outage: {span: 03:13:02-03:34:57, nodes: [site1, n3, n16]}
