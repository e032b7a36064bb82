# a route is not told: n2 is dead, and shop-pager does not know from 03:49:45 to 03:51:15
seed: 1370832
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 540
events:
- LayerFault: {span: 03:28:00-03:48:58, node: n2, layer: PROBE}
- Outage: {span: 03:31:11-03:49:15, nodes: [site1, n1, n3]}
- Outage: {span: 03:34:13-03:52:06, nodes: [n2]}
