# somebody off the route is informed: ops-a/sms gets "resolved QueueStuck n5{team=db}" at 03:47:47 (back to normal)
seed: 102
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:44:00-09:40:00, receivers: [db-chat, db-oncall], steps: [], groupWait: 30, groupBy: "", unless: [[{label: env, values: [prod]}]], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 780, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a/sms}
- Outage: {span: 03:19:37-03:47:17, nodes: [n5]}
- Firing: {span: 03:32:15-03:47:47, name: QueueStuck, node: n5, labels: {instance: n5:8038, job: service-8038, severity: critical, team: db}}
