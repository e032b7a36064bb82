# a call is repeated: db-lead-phone gets "escalated component_unhealthy n20/site{env=test, instance=n20:9100, job=node, switch=sw4}" at 03:35:22 (No acknowledgment after 24 minutes; to db-oncall (db-a), db-lead)
seed: 1429034
installation:
  teams: [db, shop]
  nodes:
  - {name: n20, team: db, env: test, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 720, every: 720}], groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:09:00-03:10:52, nodes: [n20]}
- LayerFault: {span: 03:10:24-03:27:10, node: n20, layer: DATABASE}
- LayerFault: {span: 03:10:25-03:38:31, node: n20, layer: PROBE}
- Outage: {span: 03:18:37-03:20:36, nodes: [n20]}
