# somebody off the route is informed: web-b/push gets "resolved QueueStuck n1{team=db}" at 03:50:14 (back to normal)
seed: 1300350
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-03:35:00, receivers: [db-chat, db-oncall], steps: [], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- ContactMethod: {span: 03:00:00, receiver: web-b/push}
- Outage: {span: 03:18:09-03:49:44, nodes: [n1]}
- Firing: {span: 03:18:36-03:56:44, name: HighErrorRate, node: n1, labels: {instance: n1:8002, job: service-8002, severity: warning, team: web}}
- Firing: {span: 03:23:58-03:50:14, name: QueueStuck, node: n1, labels: {instance: n1:8040, job: service-8040, severity: critical, team: db}}
- Takeover: {span: 03:49:07-04:27:07, rota: web-oncall, person: shop-lead}
