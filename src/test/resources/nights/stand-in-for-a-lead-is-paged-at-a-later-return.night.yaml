# a call is not due: db-b-phone gets "fired CheckoutFails n1{team=db}" at 03:46:31 (CheckoutFails (back after 11m14s, so its escalation goes on))
seed: 1414493
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 780}], groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- DeadMethod: {span: 03:00:00-03:35:00, receiver: db-lead-phone}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:15:37-03:19:43, name: CheckoutFails, node: n1, labels: {instance: n1:9046, job: service-9046, severity: critical, team: db}}
- Firing: {span: 03:25:56-03:30:04, name: CheckoutFails, node: n1, labels: {instance: n1:9046, job: service-9046, severity: critical, team: db}}
- Firing: {span: 03:31:12-03:35:17, name: CheckoutFails, node: n1, labels: {instance: n1:9046, job: service-9046, severity: critical, team: db}}
- Firing: {span: 03:46:31-03:50:39, name: CheckoutFails, node: n1, labels: {instance: n1:9046, job: service-9046, severity: critical, team: db}}
