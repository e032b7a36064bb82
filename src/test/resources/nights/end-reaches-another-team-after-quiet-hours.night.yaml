# somebody off the route is informed: web-b-phone gets "resolved AppServerDown n3{team=db}" at 04:40 (back to normal)
seed: 1357417
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:40:00, receivers: [db-chat, db-lead], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1320, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:48:00-27:42:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- Outage: {span: 03:30:48-04:08:17, nodes: [n3]}
- Firing: {span: 03:31:24-04:15:17, name: AppServerDown, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- QuietHours: {span: 03:39:00-04:40:00, person: web-b}
- Firing: {span: 03:48:23-04:08:47, name: QueueStuck, node: n3, labels: {instance: n3:8068, job: service-8068, severity: warning, team: web}}
