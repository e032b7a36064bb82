# a call is not due: db-lead-call gets "fired AppServerDown n4{team=db}" at 03:37:03 (reminder: still not acknowledged)
seed: 1397412
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-03:42:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 1380, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 720}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 60, every: 420}
- Firing: {span: 03:16:03-03:51:43, name: AppServerDown, node: n4, labels: {instance: n4:8001, job: service-8001, severity: critical, team: db}}
