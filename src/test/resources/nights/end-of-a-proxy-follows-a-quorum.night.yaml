# somebody off the route is informed: slack gets "resolved haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw1}" at 03:44:06 (back to normal)
seed: 1383734
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 960, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 960
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1, n4]}
- LayerFault: {span: 03:32:22-03:44:06, node: n1, layer: PROXY}
- LayerFault: {span: 03:33:35-03:34:54, node: n3, layer: PROBE}
- LayerFault: {span: 03:33:39-03:47:59, node: n2, layer: PROBE}
