# a consequence is notified too early: pagerduty gets "fired haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=test, instance=n2:9100, job=node, switch=sw3}" at 03:34:54 (the alert that has paged first, postgresql down, no longer pages for this alert)
seed: 1426814
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: test, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 2760
events:
- Outage: {span: 03:23:50-03:25:06, nodes: [n2]}
- Outage: {span: 03:25:52-03:26:59, nodes: [n2]}
- Outage: {span: 03:28:04-03:29:08, nodes: [n2]}
- LayerFault: {span: 03:29:59-03:36:22, node: n2, layer: PROXY}
- LayerFault: {span: 03:30:11-03:36:16, node: n2, layer: DATABASE}
- Outage: {span: 03:30:13-03:31:25, nodes: [n2]}
- Answer: {span: 03:32:20, choice: 32}
- Chosen: {span: 03:32:20, receiver: ops-a-phone, alert: "node_failure n2"}
- Outage: {span: 03:32:29-03:44:29, nodes: [n2]}
- Press: {span: 03:34:54, silences: true, choice: 321}
- Chosen: {span: 03:34:54, receiver: slack, alert: "postgresql_down n2/pg_up{env=test, instance=n2:9100, job=node, switch=sw3}"}
