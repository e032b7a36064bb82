# somebody off the route is informed: slack gets "resolved haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:32:14 (back to normal)
seed: 1402792
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 1080, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, unknown]}
- LayerFault: {span: 03:09:48-03:32:14, node: n2, layer: PROXY}
- LayerFault: {span: 03:10:00-03:11:11, node: n3, layer: PROBE}
- LayerFault: {span: 03:10:49-03:30:59, node: n2, layer: PROBE}
