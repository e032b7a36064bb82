# a call is not due: db-b-phone gets "fired QueueStuck n2{team=db}" at 03:45:29 (reminder: still not acknowledged)
seed: 1376095
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-04:17:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1260, every: 720}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 360}
- Firing: {span: 03:31:29-03:52:17, name: QueueStuck, node: n2, labels: {instance: n2:8029, job: service-8029, severity: critical, team: db}}
