# somebody off the route is informed: db-a-phone gets "resolved node_failure site1" at 03:14:40 (back to normal for 30s)
seed: 1345317
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- LayerFault: {span: 03:11:30-03:25:23, node: n4, layer: CACHE}
- LayerFault: {span: 03:11:49-03:13:20, node: n2, layer: CACHE}
- Outage: {span: 03:12:14-03:14:10, nodes: [site1]}
