# a response covers what was not shown: n4 is dead, and web-chat does not know from 03:18:57 to 03:20:27
seed: 1337858
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:41:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- Firing: {span: 03:05:01-03:05:56, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: db}}
- Firing: {span: 03:06:55-03:08:10, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: db}}
- Firing: {span: 03:09:08-03:10:09, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: db}}
- Firing: {span: 03:11:16-03:12:27, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: db}}
- Outage: {span: 03:14:53-03:56:55, nodes: [n4]}
- Answer: {span: 03:18:57, choice: 596}
- Chosen: {span: 03:18:57, receiver: pagerduty, alert: "CrashLoop n4{team=db}"}
