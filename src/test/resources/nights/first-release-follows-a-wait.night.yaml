# An alert waits for a pending cause and pages. That cause then fires, and releases it for the first time.
seed: 1304173
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: web, env: test, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1380, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- RuleException: {span: 03:00:00, type: DatabaseOffline, hold: 300}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:41:07-03:46:18, name: DatabaseOffline, node: n6, labels: {instance: n6:9005, job: service-9005, severity: critical, team: db}}
- Firing: {span: 03:48:57-03:54:12, name: DatabaseOffline, node: n6, labels: {instance: n6:9005, job: service-9005, severity: critical, team: db}}
- Firing: {span: 03:52:11-04:17:06, name: OrdersFail, node: n5, labels: {instance: n5:9010, job: service-9010, severity: critical, team: shop}}
- Firing: {span: 03:56:50-04:02:06, name: DatabaseOffline, node: n6, labels: {instance: n6:9005, job: service-9005, severity: critical, team: db}}
