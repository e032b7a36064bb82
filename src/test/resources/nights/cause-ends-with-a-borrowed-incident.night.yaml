# A cause takes the incident of an application, and must not close it while the application still fails.
seed: 8047
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n18, team: web, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 1020, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4260
events:
- Firing: {span: 03:42:42-04:15:35, name: AppServerDown, node: n8, labels: {instance: n8:8001, job: service-8001, severity: critical, team: web}}
- Outage: {span: 03:43:18-04:08:35, nodes: [n8]}
- Outage: {span: 03:43:18-04:06:46, nodes: [n18, n19]}
- Answer: {span: 03:47:47, choice: 985}
- Chosen: {span: 03:47:47, receiver: web-pager, alert: "AppServerDown n8{team=web}"}
