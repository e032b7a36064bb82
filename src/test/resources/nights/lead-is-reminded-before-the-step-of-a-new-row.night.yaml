# a call is not due: db-lead-phone gets "fired haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:32:10 (reminder: still not acknowledged)
seed: 1349912
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:32:00-09:40:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1440, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 600}
- LayerFault: {span: 03:08:40-03:42:33, node: n2, layer: PROXY}
