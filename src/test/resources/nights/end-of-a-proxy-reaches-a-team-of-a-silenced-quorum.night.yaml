# somebody off the route is informed: db-a-phone gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n2,unknown, env=prod, instance=n4:9100, job=node, switch=sw2}" at 03:51:08 (back to normal)
seed: 1337764
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1080}], groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2, unknown]}
- LayerFault: {span: 03:28:46-03:45:53, node: n2, layer: PROBE}
- LayerFault: {span: 03:28:55-03:46:13, node: n3, layer: PROXY}
- LayerFault: {span: 03:29:37-03:45:57, node: n1, layer: PROBE}
- LayerFault: {span: 03:29:58-03:51:08, node: n4, layer: PROXY}
- Press: {span: 03:31:40, silences: true, choice: 368}
- Chosen: {span: 03:31:40, receiver: pagerduty, alert: "quorum_lost default"}
