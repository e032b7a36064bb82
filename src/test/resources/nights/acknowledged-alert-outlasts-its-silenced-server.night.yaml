# resolved is the last word: AppServerDown fires, and slack does not know from 04:09:32 to 04:11:02
seed: 950541
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:25:00-03:48:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- Outage: {span: 03:44:29-04:09:02, nodes: [n4]}
- Firing: {span: 03:44:57-04:16:02, name: AppServerDown, node: n4, labels: {instance: n4:8002, job: service-8002, severity: critical, team: db}}
- Silence: {span: 03:45:00-03:55:03, matchers: [{label: switch, values: [sw1]}]}
- Answer: {span: 03:48:49, choice: 224}
- Chosen: {span: 03:48:49, receiver: db-chat, alert: "AppServerDown n4{team=db}"}
