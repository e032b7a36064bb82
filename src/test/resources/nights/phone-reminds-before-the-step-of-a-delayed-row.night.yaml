# a call is not due: web-a-phone gets "fired HighErrorRate n2{team=web}" at 03:40:41 (reminder: still not acknowledged)
seed: 1384552
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:36:00-04:24:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 900, every: 960}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 480}
- Firing: {span: 03:23:41-03:52:05, name: HighErrorRate, node: n2, labels: {instance: n2:8002, job: service-8002, severity: critical, team: web}}
