# somebody off the route is informed: manager-phone gets "resolved HighErrorRate n5{team=db}" at 04:33 (back to normal)
seed: 1409440
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:08:00-03:35:00, receivers: [db-chat, db-oncall], steps: [], groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 840, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [manager], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- Outage: {span: 03:27:34-03:55:23, nodes: [n5]}
- Firing: {span: 03:28:04-04:02:23, name: HighErrorRate, node: n5, labels: {instance: n5:8002, job: service-8002, severity: critical, team: db}}
- QuietHours: {span: 03:35:00-04:33:00, person: manager}
