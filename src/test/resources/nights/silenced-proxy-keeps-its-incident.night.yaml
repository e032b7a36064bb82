# a silenced incident pages: pagerduty gets "fired haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw6}" at 03:13:04, and no acknowledgement from 03:24:37 to 03:24:37
seed: 1366687
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw6}
  - {name: n12, team: shop, env: prod, place: sw5}
  - {name: n13, team: web, env: prod, place: sw2}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3660
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- LayerFault: {span: 03:09:06-03:09:52, node: n2, layer: PROXY}
- LayerFault: {span: 03:12:34-03:35:48, node: n2, layer: PROXY}
- LayerFault: {span: 03:13:13-03:27:20, node: n2, layer: DISK}
- Outage: {span: 03:13:44-03:20:14, nodes: [site1]}
- Press: {span: 03:14:44, silences: true, choice: 359}
- Chosen: {span: 03:14:44, receiver: slack, alert: "haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw6}"}
- Silence: {span: 03:24:37-03:56:02, matchers: [{label: node, values: [n13, n12]}]}
