# somebody off the route is informed: shop-a-phone gets "resolved node_failure n1" at 03:38:07 (back to normal for 30s)
seed: 1410677
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:42:00-27:38:00, receivers: [shop-chat, shop-oncall], groupWait: 120, continues: true, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 3660
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:25:06-03:37:37, nodes: [n1]}
- LayerFault: {span: 03:25:11-03:43:14, node: n4, layer: PROXY}
- LayerFault: {span: 03:25:32-03:26:27, node: n3, layer: PROXY}
- LayerFault: {span: 03:27:25-03:28:18, node: n3, layer: PROXY}
