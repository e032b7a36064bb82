# a returning problem misses a step: LoginFails n3{team=db} is back, and oncall is not called by "oncall after 5m" from 03:13:47 to 03:23:02
seed: 930963
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 5160
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:06:53-03:09:11, nodes: [n3]}
- Firing: {span: 03:08:47-03:10:31, name: LoginFails, node: n3, labels: {instance: n3:9006, job: service-9006, severity: critical, team: db}}
- Firing: {span: 03:21:57-03:23:39, name: LoginFails, node: n3, labels: {instance: n3:9006, job: service-9006, severity: critical, team: db}}
- Outage: {span: 03:23:33-03:25:48, nodes: [n3]}
