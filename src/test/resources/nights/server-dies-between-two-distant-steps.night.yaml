# a step is missed: AppServerDown fires, and shop-lead is not called by "shop-lead after 21m" from 03:02:09 to 03:24:09
seed: 1419529
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- Firing: {span: 03:02:09-03:46:18, name: AppServerDown, node: n2, labels: {instance: n2:8002, job: service-8002, severity: critical, team: shop}}
- Outage: {span: 03:21:38-03:49:50, nodes: [n2]}
