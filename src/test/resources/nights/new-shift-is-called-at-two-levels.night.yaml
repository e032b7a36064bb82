# a call is repeated: ops-a-phone gets "escalated HighErrorRate default{team=db}" at 03:53:29 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1366719
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 2220
events:
- DeadMethod: {span: 03:00:00-03:43:00, receiver: ops-b-phone}
- FullDisk: {span: 03:14:44-03:58:18, node: n2, criticalFrom: 884}
- Firing: {span: 03:38:29-04:00:59, name: HighErrorRate, labels: {job: service-8001, severity: critical, team: db}}
