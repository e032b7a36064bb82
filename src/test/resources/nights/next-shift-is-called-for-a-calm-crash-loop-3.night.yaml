# an alert escalates while its readings are normal: ops-b-phone gets "escalated CrashLoop default{team=web}" at 03:17:56 (ops-b is on call now, in place of ops-a)
seed: 1398855
installation:
  teams: [db, shop, web]
  nodes: []
  quorum: []
  rows: []
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 240, every: 240, onlyCritical: true}
- Firing: {span: 03:06:43-03:07:35, name: CrashLoop, labels: {job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:08:20-03:09:29, name: CrashLoop, labels: {job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:10:16-03:11:13, name: CrashLoop, labels: {job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:11:56-03:13:13, name: CrashLoop, labels: {job: service-8000, severity: critical, team: web}}
