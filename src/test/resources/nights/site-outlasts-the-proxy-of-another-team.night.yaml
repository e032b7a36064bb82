# somebody off the route is informed: shop-chat gets "resolved component_unhealthy n3/site{depends_on=n2, env=test, instance=n3:9100, job=node, switch=sw3}" at 03:40:32 (back to normal for 15s)
seed: 1365362
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: test, place: sw9}
  - {name: n3, team: db, env: test, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2, n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- LayerFault: {span: 03:37:11-03:37:53, node: n4, layer: PROXY}
- LayerFault: {span: 03:38:37-03:39:28, node: n4, layer: PROXY}
- LayerFault: {span: 03:38:46-03:40:17, node: n3, layer: PROBE}
