# somebody off the route is informed: shop-chat gets "resolved component_unhealthy n1/site{depends_on=n2,n1, env=prod, instance=n1:9100, job=node, switch=sw2}" at 03:29:44 (back to normal for 15s)
seed: 1376157
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: test, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:45:00-27:40:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4500
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2, n1]}
- Outage: {span: 03:10:50-03:13:59, nodes: [n2]}
- LayerFault: {span: 03:11:21-03:29:46, node: n1, layer: CACHE}
- LayerFault: {span: 03:12:33-03:29:29, node: n1, layer: PROBE}
