# somebody off the route is informed: shop-b-phone gets "resolved component_unhealthy n2/site{depends_on=n1, env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:43:28 (back to normal for 15s)
seed: 1201732
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 480}
- Outage: {span: 03:30:11-03:34:09, nodes: [n1]}
- LayerFault: {span: 03:31:44-03:43:13, node: n2, layer: PROBE}
