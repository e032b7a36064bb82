# a call is not due: db-lead-phone gets "escalated nodes_unreachable tocsin" at 03:39:50 (No acknowledgment after 15 minutes; to db-lead)
seed: 1425194
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 2880
events:
- Firing: {span: 03:24:50-03:35:03, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Outage: {span: 03:24:58-03:47:03, nodes: [n1, n2]}
- Edit: {span: 03:32:13, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 900, every: 1020}], groupWait: 30, groupBy: "", unless: []}]}
