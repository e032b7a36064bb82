# a response covers what was not shown: n1 has component_unhealthy, and shop-oncall does not know from 03:22:37 to 03:25:37
seed: 940268
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n3, team: web, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1380, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- LayerFault: {span: 03:13:28-03:29:04, node: n3, layer: PROBE}
- LayerFault: {span: 03:13:37-03:15:12, node: n1, layer: PROBE}
- LayerFault: {span: 03:13:58-03:28:45, node: n1, layer: PROXY}
- Takeover: {span: 03:14:53-03:21:53, rota: shop-oncall, person: web-b}
- LayerFault: {span: 03:18:11-03:28:57, node: n1, layer: PROBE}
- Restart: {span: 03:18:27}
- Press: {span: 03:22:37, choice: 16}
- Chosen: {span: 03:22:37, receiver: web-b-phone, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n3, env=prod, instance=n1:9100, job=node, switch=sw1}"}
