# a call is repeated: noc gets "escalated haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:22:15 (No acknowledgment after 6 minutes; to noc)
seed: 382
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 2700
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- RulesAddSteps: {span: 03:00:00}
- LayerFault: {span: 03:15:34-03:26:09, node: n3, layer: PROBE}
- LayerFault: {span: 03:15:45-03:25:57, node: n2, layer: PROXY}
- Press: {span: 03:21:32, silences: true, choice: 231}
- Chosen: {span: 03:21:32, receiver: ops-a-phone, alert: "component_unhealthy n3/site{depends_on=n2, env=prod, instance=n3:9100, job=node, switch=sw3}"}
