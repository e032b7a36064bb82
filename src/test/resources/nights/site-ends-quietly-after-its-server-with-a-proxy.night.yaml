# somebody off the route is informed: web-a-phone gets "resolved node_failure site1" at 03:23:17 (back to normal for 30s)
seed: 1408717
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n14, team: shop, env: test, place: sw8}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}], groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- LayerFault: {span: 03:09:28-03:22:33, node: n1, layer: PROXY}
- Answer: {span: 03:10:24, choice: 268, lasts: 240}
- Chosen: {span: 03:10:24, receiver: web-a-phone, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw1}"}
- Outage: {span: 03:13:12-03:22:47, nodes: [site1, n1]}
