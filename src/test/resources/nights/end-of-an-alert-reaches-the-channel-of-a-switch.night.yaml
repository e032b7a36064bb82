# somebody off the route is informed: slack gets "resolved AppServerDown n9{team=shop}" at 04:11:07 (back to normal)
seed: 1320384
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n9, team: shop, env: prod, place: sw1}
  - {name: n13, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:49:00-04:17:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1440, every: 900}], groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- Outage: {span: 03:39:54-04:04:07, nodes: [n9]}
- Outage: {span: 03:43:02-04:22:26, nodes: [n13]}
- Firing: {span: 03:45:30-04:11:07, name: AppServerDown, node: n9, labels: {instance: n9:8006, job: service-8006, severity: critical, team: shop}}
