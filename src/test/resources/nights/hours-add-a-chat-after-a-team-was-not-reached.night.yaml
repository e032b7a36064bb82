# a call is not due: manager-phone gets "escalated InstanceDown n5{team=db}" at 03:40 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1362579
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:30:00-04:01:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 780, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- DeadMethod: {span: 03:00:00-04:07:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:43-04:11:43, receiver: db-b-phone}
- DeadMethod: {span: 03:09:30-03:57:30, receiver: db-lead-phone}
- LostExporter: {span: 03:25:09-03:45:17, node: n5, prometheus: true}
