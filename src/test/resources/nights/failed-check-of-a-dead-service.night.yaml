# The failed check of a dead Redis has other receivers, who are told of Redis.
seed: 500374
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- LayerFault: {span: 03:14:28-03:21:02, node: n4, layer: CACHE}
- LostExporter: {span: 03:18:23-03:44:57, node: n4}
