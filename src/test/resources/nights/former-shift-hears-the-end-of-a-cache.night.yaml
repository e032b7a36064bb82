# somebody off the route is informed: shop-a-phone gets "resolved redis_down n1/redis_up{depends_on=n3,n2, env=prod, instance=n1:9100, job=node, switch=sw3}" at 03:27:32 (back to normal)
seed: 1428172
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 720, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n2]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1, unknown]}
- LaterCall: {span: 03:00:00, person: shop-b, after: 360}
- LayerFault: {span: 03:12:33-03:13:52, node: n3, layer: PROXY}
- Outage: {span: 03:14:21-03:22:18, nodes: [n3]}
- Takeover: {span: 03:16:42-03:23:42, rota: shop-oncall, person: shop-b}
- LayerFault: {span: 03:18:49-03:26:05, node: n3, layer: PROXY}
- LayerFault: {span: 03:23:49-03:27:32, node: n1, layer: CACHE}
