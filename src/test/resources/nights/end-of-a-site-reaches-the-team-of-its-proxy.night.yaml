# somebody off the route is informed: noc gets "resolved component_unhealthy n3/site{depends_on=n1, env=prod, instance=n3:9100, job=node, switch=sw1}" at 04:00:03 (back to normal for 15s)
seed: 1304212
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3360, every: 3360}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- LayerFault: {span: 03:41:33-04:00:02, node: n1, layer: PROBE}
- LayerFault: {span: 03:41:45-04:00:12, node: n1, layer: DISK}
- LayerFault: {span: 03:42:51-03:59:48, node: n3, layer: PROBE}
- LayerFault: {span: 03:43:32-04:00:04, node: n4, layer: PROXY}
- LayerFault: {span: 03:43:36-04:00:06, node: n4, layer: CACHE}
- LayerFault: {span: 03:43:41-03:44:30, node: n4, layer: PROBE}
