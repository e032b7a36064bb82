# an alert escalates while its readings are normal: web-b-phone gets "escalated CrashLoop n6{team=web}" at 03:35 (web-b is on call now, in place of web-a)
seed: 1374734
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:25:00-03:53:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 180}, {to: [web-oncall, web-lead], after: 720, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- LaterCall: {span: 03:00:00, person: web-a, after: 420}
- Firing: {span: 03:23:46-03:24:44, name: CrashLoop, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: web}}
- Firing: {span: 03:25:52-03:26:55, name: CrashLoop, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: web}}
- Firing: {span: 03:27:38-03:28:38, name: CrashLoop, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: web}}
- Firing: {span: 03:29:20-03:30:35, name: CrashLoop, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: web}}
