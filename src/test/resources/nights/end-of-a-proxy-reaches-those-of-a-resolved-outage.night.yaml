# somebody off the route is informed: ops-b-phone gets "resolved haproxy_backend_down n7/haproxy_backend_up{backend=shop, env=prod, instance=n7:9100, job=node, switch=sw1}" at 03:33:58 (back to normal)
seed: 1121638
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n21, team: db, env: test, place: sw3}
  - {name: n16, team: db, env: prod, place: sw6}
  - {name: n24, team: db, env: prod, place: sw6}
  - {name: n18, team: db, env: prod, place: sw1}
  - {name: n15, team: db, env: test, place: sw4}
  - {name: n13, team: web, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw5}
  - {name: n32, team: web, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n22, team: shop, env: prod, place: sw5}
  - {name: n26, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-13:23:00, receivers: [noc], steps: [{to: [noc], after: 1800, every: 1800}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- Outage: {span: 03:11:00-03:12:19, nodes: [n7, n1, n21, n16, n24, n18, n15]}
- Outage: {span: 03:13:47-03:15:17, nodes: [n7, n1, n21, n16, n24, n18, n15]}
- Outage: {span: 03:17:06-03:18:37, nodes: [n7, n1, n21, n16, n24, n18, n15]}
- LayerFault: {span: 03:18:33-03:20:08, node: n7, layer: PROXY}
- Outage: {span: 03:19:42-03:21:41, nodes: [n7, n1, n21, n16, n24, n18, n15]}
- LayerFault: {span: 03:23:22-03:33:58, node: n7, layer: PROXY}
- OutageResponse: {span: 03:27:04, kind: RESOLVE, choice: 411}
- Chosen: {span: 03:27:04, receiver: ops-b-phone, alert: "nodes_down n1 and others"}
