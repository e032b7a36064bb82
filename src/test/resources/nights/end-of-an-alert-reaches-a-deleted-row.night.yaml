# somebody off the route is informed: db-a-phone gets "resolved HighErrorRate n3{team=shop}" at 03:26:35 (back to normal)
seed: 1330908
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:26:00-27:19:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- Outage: {span: 03:06:07-03:16:18, nodes: [n3]}
- Firing: {span: 03:08:54-03:26:35, name: HighErrorRate, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Outage: {span: 03:10:21-03:32:16, nodes: [site1]}
- Edit: {span: 03:14:20, rows: []}
