# somebody off the route is called: shop-a-phone gets "escalated HighErrorRate n12{team=shop}" at 04:24 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1433107
installation:
  teams: [db, shop]
  nodes:
  - {name: n12, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-04:19:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- DeadMethod: {span: 03:14:28-04:05:28, receiver: shop-lead-phone}
- Firing: {span: 03:49:29-04:33:48, name: HighErrorRate, node: n12, labels: {instance: n12:8005, job: service-8005, severity: critical, team: shop}}
