# A button acknowledges its alert, the cause that has reused its message, and a follower of that cause.
seed: 8868
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:39:00, receivers: [web-chat], steps: [{to: [web-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- Firing: {span: 03:04:07-03:47:03, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: web}}
- Outage: {span: 03:06:04-03:40:03, nodes: [n1]}
- LayerFault: {span: 03:07:03-03:31:16, node: n3, layer: PROXY}
- Press: {span: 03:19:59, choice: 512}
- Chosen: {span: 03:19:59, receiver: web-chat, alert: "HighErrorRate n1{team=web}"}
