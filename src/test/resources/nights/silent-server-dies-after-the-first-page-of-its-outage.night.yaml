# a response covers what was not shown: n5 is dead, and slack does not know from 03:13:31 to 03:15:01
seed: 1423444
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw2}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1020
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- Outage: {span: 03:05:47-03:33:11, nodes: [site2, site1]}
- LostExporter: {span: 03:06:08-03:26:12, node: n1}
- LostExporter: {span: 03:06:08-03:26:12, node: n4}
- LostExporter: {span: 03:06:08-03:26:12, node: n5}
- LayerFault: {span: 03:06:14-03:32:47, node: n2, layer: PROXY}
- LayerFault: {span: 03:07:15-03:31:15, node: n3, layer: PROBE}
- Press: {span: 03:09:20, choice: 997}
- Chosen: {span: 03:09:20, receiver: slack, alert: "haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw1}"}
- Outage: {span: 03:12:12-03:26:12, nodes: [n5]}
- Press: {span: 03:13:31, choice: 308, late: 94}
- Chosen: {span: 03:13:31, receiver: pagerduty, alert: "node_failure site2"}
