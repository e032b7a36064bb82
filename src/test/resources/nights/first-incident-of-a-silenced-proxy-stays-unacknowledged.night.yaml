# a silenced incident pages: pagerduty gets "routed haproxy_backend_down n2/haproxy_backend_up{backend=shop, depends_on=n1, env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:21:44, and no acknowledgement from 03:25:45 to 03:25:45
seed: 1350558
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 1860
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- LayerFault: {span: 03:19:13-03:38:16, node: n2, layer: PROXY}
- LayerFault: {span: 03:20:16-03:38:17, node: n2, layer: PROBE}
- LayerFault: {span: 03:20:17-03:42:37, node: n3, layer: PROXY}
- LayerFault: {span: 03:20:44-03:38:12, node: n4, layer: PROXY}
- Answer: {span: 03:22:16, choice: 414}
- Chosen: {span: 03:22:16, receiver: pagerduty, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw1}"}
- Press: {span: 03:22:40, choice: 377, late: 29}
- Chosen: {span: 03:22:40, receiver: slack, alert: "haproxy_backend_down n2/haproxy_backend_up{backend=shop, depends_on=n1, env=prod, instance=n2:9100, job=node, switch=sw2}"}
- Silence: {span: 03:25:45-03:50:27, matchers: [{label: team, values: [shop]}]}
