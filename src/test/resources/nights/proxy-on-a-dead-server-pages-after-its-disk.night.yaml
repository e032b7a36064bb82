# a consequence is notified too early: pagerduty gets "fired haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw2}" at 03:29:58 (A related fault is over (prod, n1:9100). This still fails)
seed: 1432512
installation:
  teams: [db, shop]
  nodes:
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n26, team: shop, env: prod, place: sw2}
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n28, team: db, env: prod, place: sw2}
  - {name: n25, team: shop, env: prod, place: sw8}
  quorum: []
  rows: []
  windows: []
  handover: 3420
events:
- Outage: {span: 03:13:38-03:14:58, nodes: [n18, n26, n1, n28, n25]}
- Outage: {span: 03:16:15-03:17:30, nodes: [n18, n26, n1, n28, n25]}
- Outage: {span: 03:19:09-03:20:53, nodes: [n18, n26, n1, n28, n25]}
- Outage: {span: 03:22:25-03:23:46, nodes: [n18, n26, n1, n28, n25]}
- LayerFault: {span: 03:22:45-03:26:58, node: n1, layer: DISK}
- LayerFault: {span: 03:22:59-03:32:28, node: n1, layer: PROXY}
- Outage: {span: 03:28:54-03:38:54, nodes: [n18, n26, n1, n28, n25]}
