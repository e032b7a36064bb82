# a call is repeated: ops-b-phone gets "escalated HighErrorRate n5{team=db}" at 03:29:20 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1369352
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: test, place: sw7}
  quorum: []
  rows: []
  windows: []
  handover: 5040
events:
- DeadMethod: {span: 03:00:00-04:10:00, receiver: db-lead-phone}
- Takeover: {span: 03:11:41-03:21:41, rota: oncall, person: db-lead}
- Firing: {span: 03:14:20-03:58:00, name: HighErrorRate, node: n5, labels: {instance: n5:8003, job: service-8003, severity: critical, team: db}}
