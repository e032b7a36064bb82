# a call is not due: web-a-call gets "fired HighErrorRate default{team=web}" at 03:49:47 (reminder: still not acknowledged)
seed: 1427572
installation:
  teams: [db, shop, web]
  nodes: []
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:49:00-04:20:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 480}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 480, every: 300}
- Firing: {span: 03:39:47-03:58:52, name: HighErrorRate, labels: {job: service-8001, severity: critical, team: web}}
