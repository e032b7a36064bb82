# somebody off the route is informed: web-a/sms gets "resolved QueueStuck n3{team=db}" at 04:03:15 (back to normal)
seed: 1360190
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:42:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 960}], groupWait: 30, groupBy: "", unless: [], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}, {to: [web-oncall, web-lead], after: 780, every: 960}], groupWait: 30, groupBy: "", unless: [[{label: team, values: [web]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 3600
events:
- ContactMethod: {span: 03:00:00, receiver: web-a/sms}
- Outage: {span: 03:19:43-04:02:45, nodes: [n3]}
- Firing: {span: 03:25:21-04:03:15, name: QueueStuck, node: n3, labels: {instance: n3:8038, job: service-8038, severity: critical, team: db}}
