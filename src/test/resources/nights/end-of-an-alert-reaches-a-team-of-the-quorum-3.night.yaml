# somebody off the route is informed: shop-a-phone gets "resolved component_unhealthy n4/site{depends_on=n4,n2, env=test, instance=n4:9100, job=node, switch=sw3}" at 04:06 (back to normal for 15s)
seed: 1321958
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: test, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:36:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4, n2]}
- LayerFault: {span: 03:07:30-03:19:06, node: n1, layer: PROBE}
- LayerFault: {span: 03:08:12-03:19:10, node: n4, layer: PROBE}
- LayerFault: {span: 03:08:55-03:33:36, node: n2, layer: PROBE}
- Outage: {span: 03:15:11-03:16:18, nodes: [n2, n3]}
- QuietHours: {span: 03:16:00-04:06:00, person: shop-a}
