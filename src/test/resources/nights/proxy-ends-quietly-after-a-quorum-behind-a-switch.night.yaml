# somebody off the route is informed: slack gets "resolved haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw1}" at 04:09:24 (back to normal)
seed: 1414527
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- LayerFault: {span: 03:48:19-04:09:24, node: n2, layer: PROXY}
- Outage: {span: 03:53:48-03:55:42, nodes: [n1, n2]}
