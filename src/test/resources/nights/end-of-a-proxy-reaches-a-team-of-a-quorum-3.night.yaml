# somebody off the route is informed: web-a-phone gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:38:53 (back to normal)
seed: 1330794
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 240}, {to: [web-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- LayerFault: {span: 03:30:35-03:32:11, node: n1, layer: PROBE}
- LayerFault: {span: 03:30:46-03:38:53, node: n4, layer: PROXY}
- LayerFault: {span: 03:31:16-03:39:17, node: n2, layer: PROBE}
