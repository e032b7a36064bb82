# the new person is not notified: n3 has redis_down, and shop-b is not told from 03:30:32 to 03:37:32
seed: 1353502
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 960, every: 1080}], groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- LaterCall: {span: 03:00:00, person: shop-a, after: 360}
- Takeover: {span: 03:13:27-03:31:27, rota: shop-oncall, person: shop-a}
- LayerFault: {span: 03:28:40-03:45:53, node: n3, layer: PROBE}
- LayerFault: {span: 03:30:02-03:55:28, node: n3, layer: CACHE}
