# somebody off the route is informed: web-b-phone gets "resolved HighErrorRate n3{team=db}" at 04:33 (back to normal)
seed: 1385214
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-03:52:00, receivers: [db-chat, db-lead], steps: [], groupWait: 30, delay: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:22:00-04:06:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- DeadMethod: {span: 03:00:00-04:19:00, receiver: web-a-phone}
- Firing: {span: 03:28:26-04:08:22, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:28:28-04:01:22, nodes: [n3]}
- QuietHours: {span: 03:41:00-04:33:00, person: web-b}
- Firing: {span: 03:42:52-04:01:52, name: QueueStuck, node: n3, labels: {instance: n3:8065, job: service-8065, severity: warning, team: web}}
