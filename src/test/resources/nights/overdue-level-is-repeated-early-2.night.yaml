# a call is repeated: manager-phone gets "escalated haproxy_backend_down n10/haproxy_backend_up{backend=shop, depends_on=n30, env=prod, instance=n10:9100, job=node, switch=sw7}" at 03:52:22 (No acknowledgment after 30 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1334434
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n30, team: db, env: prod, place: sw12}
  - {name: n26, team: web, env: prod, place: sw10}
  - {name: n10, team: web, env: prod, place: sw7}
  - {name: n18, team: web, env: prod, place: sw12}
  - {name: n20, team: web, env: prod, place: sw6}
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n22, team: db, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw10}
  - {name: n5, team: shop, env: prod, place: sw9}
  - {name: n8, team: web, env: prod, place: sw13}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 1860
events:
- DependsOn: {span: 03:00:00, node: n30, upstream: [n26, n30]}
- DependsOn: {span: 03:00:00, node: n10, upstream: [n30]}
- LayerFault: {span: 03:19:27-03:54:35, node: n10, layer: PROXY}
- LayerFault: {span: 03:19:32-03:43:34, node: n26, layer: PROBE}
- Outage: {span: 03:20:10-03:21:52, nodes: [n26, n10]}
- Outage: {span: 03:29:51-03:36:51, nodes: [n26, n10]}
