# somebody off the route is informed: web-b-phone gets "resolved AppServerDown n3{team=db}" at 03:51 (back to normal)
seed: 1391260
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:18:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: "", unless: [[{label: env, values: [prod]}]], zone: America/Halifax}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager, web-oncall], steps: [{to: [web-oncall], after: 480}, {to: [web-oncall, web-lead], after: 960, every: 780}], groupWait: 30, groupBy: "", unless: [[{label: node, values: [n5]}]]}
  windows: []
  handover: 420
events:
- QuietHours: {span: 03:14:00-03:51:00, person: web-b}
- Outage: {span: 03:14:07-03:30:36, nodes: [n3]}
- Firing: {span: 03:14:24-03:31:06, name: QueueStuck, node: n3, labels: {instance: n3:8035, job: service-8035, severity: warning, team: web}}
- Firing: {span: 03:17:57-03:37:36, name: AppServerDown, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
