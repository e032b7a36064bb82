# a step is missed: HighErrorRate fires, and web-oncall is not called by "web-oncall after 8m" from 03:39 to 03:48
seed: 1332177
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: web, env: prod, place: sw5}
  - {name: n6, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:39:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 480}, {to: [web-oncall, web-lead], after: 1080, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- Firing: {span: 03:20:56-03:58:14, name: HighErrorRate, node: n5, labels: {instance: n5:8005, job: service-8005, severity: critical, team: web}}
- Outage: {span: 03:46:25-03:59:00, nodes: [n5, n6]}
