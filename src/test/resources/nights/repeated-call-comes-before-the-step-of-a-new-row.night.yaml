# a call is not due: db-b-call gets "fired AppServerDown n1{team=db}" at 03:31:08 (reminder: still not acknowledged)
seed: 1348310
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-04:05:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1500, every: 720}], groupBy: "", unless: [[{label: env, values: [test]}]], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 960, every: 960}], groupWait: 30, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}], [{label: team, values: [shop]}, {label: severity, values: [warning]}], [{label: node, values: [n5]}]]}
  windows: []
  handover: 840
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 480, every: 360}
- Firing: {span: 03:09:08-03:44:20, name: AppServerDown, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: db}}
