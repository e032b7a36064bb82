# a response covers what was not shown: n2 is dead, and pagerduty does not know from 03:55 to 03:56:30
seed: 1336250
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 1380
events:
- Edit: {span: 03:11:42, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 900, every: 1080}], groupWait: 120, groupBy: none, unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:36:00-03:55:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 960, every: 840}], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}]}
- Firing: {span: 03:17:20-03:46:18, name: AppServerDown, node: n2, labels: {instance: n2:8002, job: service-8002, severity: critical, team: web}}
- Outage: {span: 03:42:49-04:24:12, nodes: [n2]}
- Answer: {span: 03:46:57, choice: 835, lasts: 180}
- Chosen: {span: 03:46:57, receiver: ops-a-phone, alert: "node_failure n2"}
- Firing: {span: 03:47:47-04:31:12, name: AppServerDown, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: db}}
