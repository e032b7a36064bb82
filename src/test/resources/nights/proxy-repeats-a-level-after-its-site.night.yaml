# a call is repeated: manager-phone gets "escalated haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n14,n14, env=prod, instance=n4:9100, job=node, switch=sw2}" at 04:05:31 (No acknowledgment after 30 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1410782
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n14, n14]}
- Outage: {span: 03:22:01-03:35:01, nodes: [n14, n4]}
- LayerFault: {span: 03:32:38-03:54:50, node: n14, layer: PROBE}
- LayerFault: {span: 03:33:08-04:05:46, node: n4, layer: PROXY}
- Outage: {span: 03:38:17-03:43:17, nodes: [n4]}
