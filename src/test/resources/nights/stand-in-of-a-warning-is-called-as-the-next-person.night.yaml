# a call is repeated: ops-b-phone gets "escalated AppServerDown default{team=db}" at 03:50:17 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1307679
installation:
  teams: [db, shop]
  nodes: []
  quorum: []
  rows: []
  windows: []
  handover: 3840
events:
- DeadMethod: {span: 03:00:00-03:35:00, receiver: ops-a-phone}
- Firing: {span: 03:11:56-03:45:19, name: AppServerDown, labels: {job: service-8000, severity: warning, team: db}}
- Firing: {span: 03:35:17-04:02:03, name: AppServerDown, labels: {job: service-8001, severity: critical, team: db}}
