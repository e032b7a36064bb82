# somebody off the route is informed: slack gets "resolved node_failure site1" at 03:50:38 (back to normal for 30s)
seed: 1417224
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-lead], steps: [], groupWait: 30, continues: true, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- LayerFault: {span: 03:35:13-03:39:28, node: n3, layer: PROBE}
- LayerFault: {span: 03:37:01-03:45:22, node: n1, layer: PROBE}
- Outage: {span: 03:37:38-03:50:08, nodes: [site1]}
- LayerFault: {span: 03:39:05-03:40:20, node: n4, layer: DISK}
