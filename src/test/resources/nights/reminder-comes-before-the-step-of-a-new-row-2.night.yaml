# a call is not due: db-b-phone gets "fired DatabaseOffline n3{team=db}" at 03:23:31 (reminder: still not acknowledged)
seed: 1322223
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-03:40:00, receivers: [db-chat, db-lead], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 840}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1140, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 300}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:05:14-03:07:23, name: DatabaseOffline, node: n3, labels: {instance: n3:9041, job: service-9041, severity: critical, team: db}}
- Firing: {span: 03:08:31-03:10:45, name: DatabaseOffline, node: n3, labels: {instance: n3:9041, job: service-9041, severity: critical, team: db}}
- Firing: {span: 03:11:58-03:14:09, name: DatabaseOffline, node: n3, labels: {instance: n3:9041, job: service-9041, severity: critical, team: db}}
- Firing: {span: 03:18:31-03:20:32, name: DatabaseOffline, node: n3, labels: {instance: n3:9041, job: service-9041, severity: critical, team: db}}
- Firing: {span: 03:21:51-03:23:55, name: DatabaseOffline, node: n3, labels: {instance: n3:9041, job: service-9041, severity: critical, team: db}}
