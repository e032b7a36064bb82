# somebody off the route is informed: ops-b-phone gets "resolved disk_usage n2/test,n2:9100,node,/srv,sw3" at 03:56:11 (back to normal for 30s)
seed: 1427608
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: test, place: sw3}
  - {name: n4, team: web, env: prod, place: sw6}
  - {name: n11, team: shop, env: prod, place: sw5}
  - {name: n21, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1500, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- LayerFault: {span: 03:28:52-03:30:26, node: n4, layer: PROBE}
- LayerFault: {span: 03:31:39-03:32:25, node: n4, layer: PROBE}
- LayerFault: {span: 03:33:13-03:34:02, node: n4, layer: PROBE}
- LayerFault: {span: 03:35:17-03:36:03, node: n4, layer: PROBE}
- Outage: {span: 03:36:04-03:53:03, nodes: [n4, n11, n21]}
- LayerFault: {span: 03:36:15-03:37:12, node: n2, layer: DISK}
- LayerFault: {span: 03:42:25-03:55:41, node: n2, layer: DISK}
