# an alert escalates while its readings are normal: ops-b-phone gets "escalated CrashLoop n1{team=shop}" at 03:19:04 (ops-b is on call now, in place of ops-a)
seed: 1306235
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 360, every: 360}
- Firing: {span: 03:06:04-03:07:05, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:08:08-03:09:23, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:10:19-03:11:21, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:12:28-03:13:36, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: shop}}
