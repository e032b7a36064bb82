# a call is not due: db-a-call gets "fired component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw3}" at 03:43:24 (reminder: still not acknowledged)
seed: 1335097
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:38:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 900, every: 780}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, every: 420, onlyCritical: true}
- LayerFault: {span: 03:18:24-03:46:44, node: n4, layer: PROBE}
