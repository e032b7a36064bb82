# a call is not due: db-a-phone gets "fired AppServerDown default{team=db}" at 03:34:16 (reminder: still not acknowledged)
seed: 1347438
installation:
  teams: [db, shop]
  nodes: []
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:32:00-04:07:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 900, every: 1020}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1260, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5400
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 300}
- Firing: {span: 03:20:16-03:35:23, name: AppServerDown, labels: {job: service-8002, severity: critical, team: db}}
