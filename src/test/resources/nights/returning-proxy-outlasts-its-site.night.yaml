# a return repeats a step: db-chat gets "escalated haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=test, instance=n2:9100, job=node, switch=sw1}" at 03:55:30 (No acknowledgment after 15 minutes (the problem comes and goes); to db-lead)
seed: 1201288
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 900, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2280
events:
- LayerFault: {span: 03:39:02-03:39:52, node: n2, layer: PROXY}
- LayerFault: {span: 03:44:24-03:55:12, node: n2, layer: PROBE}
- LayerFault: {span: 03:45:47-04:00:33, node: n2, layer: PROXY}
