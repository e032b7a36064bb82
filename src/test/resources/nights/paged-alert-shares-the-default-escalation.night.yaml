# An alert has paged by itself, and its server then dies. Both have the default escalation, which counts from the server.
seed: 1327486
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:56:00-27:52:00, receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- Firing: {span: 03:40:46-04:19:24, name: AppServerDown, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- Outage: {span: 03:43:56-04:12:30, nodes: [n1]}
