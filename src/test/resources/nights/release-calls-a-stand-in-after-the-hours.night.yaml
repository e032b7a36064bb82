# A cause releases an alert after the hours of its row. Whoever has stood in during its earlier escalation is paged again.
seed: 900139
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:11:00-03:22:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- DeadMethod: {span: 03:00:00-04:07:00, receiver: ops-a-phone}
- Firing: {span: 03:11:55-03:12:54, name: CrashLoop, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Firing: {span: 03:15:38-03:40:38, name: CrashLoop, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:18:21-03:28:46, nodes: [n3]}
