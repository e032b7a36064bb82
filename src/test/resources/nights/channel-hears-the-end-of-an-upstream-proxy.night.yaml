# somebody off the route is informed: slack gets "resolved haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:14:13 (back to normal)
seed: 1429058
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: web, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1020, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 02:00:00-03:14:00, matchers: [{label: node, values: [n3]}]}
  handover: 4200
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n2]}
- LayerFault: {span: 03:06:56-03:14:02, node: n3, layer: PROXY}
- LayerFault: {span: 03:08:00-03:14:13, node: n2, layer: PROXY}
