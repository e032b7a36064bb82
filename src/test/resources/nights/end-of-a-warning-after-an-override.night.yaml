# a warning that was over by the morning is sent: db-a-call gets "resolved HighErrorRate n2{team=db}" at 03:49 (back to normal)
seed: 91
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 3060, every: 3060}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 240, every: 240}
- QuietHours: {span: 03:08:00-03:49:00, person: db-a}
- Outage: {span: 03:13:23-03:30:23, nodes: [n3]}
- Firing: {span: 03:13:40-03:46:19, name: HighErrorRate, node: n2, labels: {instance: n2:8003, job: service-8003, severity: warning, team: db}}
- Takeover: {span: 03:20:25-03:38:25, rota: db-oncall, person: db-lead}
