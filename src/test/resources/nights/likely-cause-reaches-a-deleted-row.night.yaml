# somebody off the route is informed: web-b-phone gets "fired haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:32:31 (the backend shop has no server left)
seed: 1300584
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 1320, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- LayerFault: {span: 03:31:06-03:50:27, node: n4, layer: PROBE}
- LayerFault: {span: 03:32:01-03:53:36, node: n2, layer: PROXY}
- Edit: {span: 03:32:31, rows: []}
