# a call is not due: db-a-phone gets "fired QueueStuck n3{team=db}" at 03:42:39 (reminder: still not acknowledged)
seed: 1375035
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:41:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 720}], groupWait: 30, delay: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 360}
- Firing: {span: 03:13:39-03:49:22, name: QueueStuck, node: n3, labels: {instance: n3:8028, job: service-8028, severity: critical, team: db}}
