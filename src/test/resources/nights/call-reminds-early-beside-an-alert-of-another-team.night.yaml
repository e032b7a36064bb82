# a call is repeated: ops-b-call gets "fired QueueStuck n3{team=web}" at 04:05 (reminder: still not acknowledged)
seed: 1386115
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:46:00-09:40:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 1140, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 480, every: 240, onlyCritical: true}
- Firing: {span: 03:33:35-04:13:29, name: HighErrorRate, labels: {job: service-8006, severity: critical, team: shop}}
- Firing: {span: 03:38:47-04:06:59, name: QueueStuck, node: n3, labels: {instance: n3:8040, job: service-8040, severity: critical, team: web}}
