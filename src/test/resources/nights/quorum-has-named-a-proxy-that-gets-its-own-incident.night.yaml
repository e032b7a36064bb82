# a method is left out: n3 has haproxy_backend_down, and db-lead-phone is not notified from 03:19:07 to 03:20:37
seed: 1398674
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 840}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 4920
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- Takeover: {span: 03:14:52-03:36:52, rota: shop-oncall, person: db-lead}
- LayerFault: {span: 03:17:28-03:30:31, node: n3, layer: PROBE}
- LayerFault: {span: 03:17:57-03:30:52, node: n3, layer: PROXY}
- LayerFault: {span: 03:18:02-03:30:29, node: n2, layer: PROBE}
