# An alert has escalated in earlier hours of its row, and then gets a cause. That step must not call anybody for the cause.
seed: 10173
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:25:00-27:23:00, receivers: [db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1140, every: 1080}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:12:31-03:39:31, name: DatabaseOffline, node: n7, labels: {instance: n7:9022, job: service-9022, severity: critical, team: db}}
- Outage: {span: 03:25:14-03:26:05, nodes: [n4, n7]}
