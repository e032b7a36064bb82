# a response covers what was not shown: n4 has haproxy_backend_down, and db-oncall does not know from 03:23:29 to 03:24:59
seed: 1336902
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 360}
- LayerFault: {span: 03:13:01-03:30:27, node: n1, layer: CACHE}
- LayerFault: {span: 03:13:32-03:14:30, node: n4, layer: PROXY}
- LayerFault: {span: 03:13:43-03:30:30, node: n4, layer: DATABASE}
- LayerFault: {span: 03:17:41-03:30:30, node: n4, layer: PROXY}
- LostExporter: {span: 03:20:21-03:35:32, node: n6}
- Press: {span: 03:23:29, choice: 134}
- Chosen: {span: 03:23:29, receiver: db-a-call, alert: "postgresql_down n4/pg_up{env=prod, instance=n4:9100, job=node, switch=sw1}"}
