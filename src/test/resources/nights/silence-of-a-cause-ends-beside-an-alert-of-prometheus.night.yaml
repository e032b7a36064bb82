# a step is missed: AppServerDown fires, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:41:30 to 03:57:30
seed: 1346269
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3000
events:
- Silence: {span: 03:23:02-03:47:25, matchers: [{label: team, values: [shop]}]}
- Outage: {span: 03:29:16-03:32:37, nodes: [n1]}
- LostExporter: {span: 03:34:11-04:05:29, node: n1, prometheus: true}
- Firing: {span: 03:41:30-04:24:29, name: AppServerDown, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
