# a consequence is notified too early: db-b-phone gets "fired haproxy_backend_down n17/haproxy_backend_up{backend=shop, depends_on=n21, env=prod, instance=n17:9100, job=node, switch=sw6}" at 03:37:45 (PostgreSQL is back on n18. This still fails)
seed: 1358137
installation:
  teams: [db, shop]
  nodes:
  - {name: n21, team: db, env: prod, place: sw3}
  - {name: n17, team: db, env: prod, place: sw6}
  - {name: n29, team: db, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n12, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupBy: switch, unless: []}
  windows: []
  handover: 480
events:
- DependsOn: {span: 03:00:00, node: n21, upstream: [n18, n18]}
- DependsOn: {span: 03:00:00, node: n17, upstream: [n21]}
- LayerFault: {span: 03:15:32-03:34:45, node: n18, layer: DATABASE}
- LayerFault: {span: 03:15:48-03:34:45, node: n17, layer: PROXY}
- Outage: {span: 03:17:45-03:19:43, nodes: [n21, n17, n29, n18, n12]}
- Outage: {span: 03:20:37-03:22:15, nodes: [n21, n17, n29, n18, n12]}
- Outage: {span: 03:23:43-03:24:57, nodes: [n21, n17, n29, n18, n12]}
- Outage: {span: 03:26:35-03:28:56, nodes: [n21, n17, n29, n18, n12]}
- Outage: {span: 03:30:32-03:38:32, nodes: [n17]}
