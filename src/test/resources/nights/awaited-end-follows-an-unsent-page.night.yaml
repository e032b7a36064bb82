# somebody off the route is informed: shop-a-phone gets "resolved component_unhealthy n3/site{depends_on=n2, env=prod, instance=n3:9100, job=node, switch=sw3}" at 03:32:57 (back to normal for 15s)
seed: 950014
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 2940
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- Edit: {span: 03:21:09, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1200}], groupWait: 120, groupBy: "", unless: []}]}
- LayerFault: {span: 03:30:38-03:51:35, node: n4, layer: PROBE}
- LayerFault: {span: 03:31:04-03:31:48, node: n2, layer: PROBE}
- LayerFault: {span: 03:31:08-03:32:42, node: n3, layer: PROBE}
