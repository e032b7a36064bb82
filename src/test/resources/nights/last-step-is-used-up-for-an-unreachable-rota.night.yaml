# a step is missed: HighErrorRate fires, and web-oncall is not called by "web-oncall after 3m" from 03:23:27 to 03:27:27
seed: 1200379
installation:
  teams: [db, shop, web]
  nodes: []
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- DeadMethod: {span: 03:00:00-03:40:00, receiver: web-b-phone}
- DeadMethod: {span: 03:22:38-04:58:38, receiver: web-a-phone}
- Firing: {span: 03:23:27-03:34:10, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: web}}
