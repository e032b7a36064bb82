# a call is repeated: ops-b-phone gets "escalated HighErrorRate n2{team=db}" at 03:55:54 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1322197
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: test, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 3840
events:
- DeadMethod: {span: 03:00:00-03:49:00, receiver: ops-a-phone}
- Outage: {span: 03:22:50-03:37:50, nodes: [n2]}
- Firing: {span: 03:28:12-04:06:10, name: AppServerDown, node: n2, labels: {instance: n2:8002, job: service-8002, severity: critical, team: db}}
- Firing: {span: 03:40:54-04:22:49, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
