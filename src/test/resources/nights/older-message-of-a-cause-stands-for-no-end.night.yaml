# an end is not told: slack gets "fired AppServerDown n6{team=shop}" at 03:35:20, and no end from 03:38:25 to 04:33:22
seed: 1341676
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 1200
events:
- LostExporter: {span: 03:31:14-04:03:22, node: n6, prometheus: true}
- Firing: {span: 03:35:20-03:38:25, name: AppServerDown, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: shop}}
- Silence: {span: 03:35:57-03:39:10, matchers: [{label: instance, values: [n6:9100]}]}
