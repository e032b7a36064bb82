# a call is repeated: db-b-phone gets "escalated node_silent n1" at 03:21:34 (No acknowledgment after 4 minutes; to db-oncall (db-b))
seed: 1415273
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- LostExporter: {span: 03:10:45-03:44:58, node: n1}
- Firing: {span: 03:12:34-03:16:34, name: QueueBlocked, node: n1, labels: {instance: n1:9005, job: service-9005, severity: warning, team: db}}
- Firing: {span: 03:17:34-03:21:34, name: QueueBlocked, node: n1, labels: {instance: n1:9005, job: service-9005, severity: warning, team: db}}
