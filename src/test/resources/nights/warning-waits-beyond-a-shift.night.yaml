# A warning waits for the end of quiet hours, also after the shift of that person.
seed: 20084
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:20:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- QuietHours: {span: 03:00:00-03:43:00, person: db-a}
- Firing: {span: 03:04:44-03:49:21, name: AppServerDown, node: n5, labels: {instance: n5:8001, job: service-8001, severity: warning, team: db}}
- Outage: {span: 03:24:55-04:04:24, nodes: [n5]}
