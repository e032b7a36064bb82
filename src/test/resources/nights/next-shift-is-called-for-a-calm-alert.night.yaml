# A call for a flapping alert still waits when the shift changes. The next person is paged although the readings are normal by then.
seed: 813668
installation:
  teams: [db, shop]
  nodes:
  - {name: n7, team: shop, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 1560
events:
- LaterCall: {span: 03:00:00, person: ops-a, after: 540}
- Firing: {span: 03:15:31-03:16:23, name: CrashLoop, node: n7, labels: {instance: n7:8005, job: service-8005, severity: critical, team: shop}}
- Firing: {span: 03:17:26-03:18:40, name: CrashLoop, node: n7, labels: {instance: n7:8005, job: service-8005, severity: critical, team: shop}}
- Firing: {span: 03:19:37-03:20:53, name: CrashLoop, node: n7, labels: {instance: n7:8005, job: service-8005, severity: critical, team: shop}}
- Firing: {span: 03:21:35-03:22:28, name: CrashLoop, node: n7, labels: {instance: n7:8005, job: service-8005, severity: critical, team: shop}}
