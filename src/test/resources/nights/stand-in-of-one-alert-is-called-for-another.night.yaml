# a call is repeated: ops-b-phone gets "escalated haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw4}" at 03:37:21 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1354257
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw4}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 3000
events:
- DeadMethod: {span: 03:00:00-03:32:00, receiver: ops-a-phone}
- LayerFault: {span: 03:21:51-03:37:44, node: n1, layer: PROXY}
- LayerFault: {span: 03:31:40-03:40:05, node: n3, layer: CACHE}
