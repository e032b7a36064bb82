# a call is repeated: db-b-phone gets "escalated node_failure n6" at 03:45:21 (No acknowledgment after 5 minutes; to db-oncall (db-b))
seed: 1200016
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:20:00-03:54:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- Outage: {span: 03:15:57-03:45:22, nodes: [n6]}
- Firing: {span: 03:28:24-03:38:09, name: HighErrorRate, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: db}}
- Firing: {span: 03:40:21-04:02:27, name: AppServerDown, node: n6, labels: {instance: n6:8000, job: service-8000, severity: critical, team: db}}
