# a call is not due: shop-lead/sms gets "fired node_failure n1" at 04:10 (reminder: still not acknowledged)
seed: 1380100
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:10:00-27:59:00, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 720, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead/sms, every: 420}
- Firing: {span: 03:40:31-04:03:03, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:45:22-04:20:38, nodes: [n1]}
- Firing: {span: 03:49:51-04:21:08, name: QueueStuck, node: n1, labels: {instance: n1:8035, job: service-8035, severity: critical, team: shop}}
