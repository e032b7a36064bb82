# A warning ends during the quiet hours of somebody who has not got it. That person is told of its end in the morning.
seed: 900443
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: test, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:47:00-04:20:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], hours: 04:20:00-14:20:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 1260, every: 1260}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:45:00-27:40:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 720, every: 780}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 3120
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 480, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 120, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- QuietHours: {span: 03:00:00-03:58:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 300, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:20:00, person: web-a}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 240, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:20:00, person: manager}
- RuleException: {span: 03:00:00, type: DatabaseOffline, hold: 43200}
- SteadyScrapes: {span: 03:00:00, every: 30}
- QuietHours: {span: 03:02:00-04:11:00, person: db-a}
- Takeover: {span: 03:02:53-03:45:53, rota: web-oncall, person: db-a}
- QuietHours: {span: 03:03:00-03:36:00, person: db-b}
- Firing: {span: 03:03:09-03:15:35, name: QueueStuck, node: n1, labels: {instance: n1:8040, job: service-8040, severity: warning, team: db}}
- Firing: {span: 03:03:38-03:36:38, name: DatabaseOffline, node: n5, labels: {instance: n5:9042, job: service-9042, severity: critical, team: shop}}
- Firing: {span: 03:04:35-03:15:35, name: QueueStuck, node: n1, labels: {instance: n1:8039, job: service-8039, severity: critical, team: db}}
- QuietHours: {span: 03:06:00-03:42:00, person: ops-b}
- QuietHours: {span: 03:08:00-03:33:00, person: db-lead}
- QuietHours: {span: 03:11:00-03:51:00, person: shop-b}
- QuietHours: {span: 03:14:00-04:20:00, person: web-lead}
- Firing: {span: 03:30:40-03:52:41, name: QueueStuck, node: n1, labels: {instance: n1:8042, job: service-8042, severity: warning, team: db}}
- Firing: {span: 03:32:46-03:49:38, name: OrdersFail, node: n1, labels: {instance: n1:9043, job: service-9043, severity: warning, team: db}}
- Firing: {span: 03:34:20-03:52:41, name: QueueStuck, node: n1, labels: {instance: n1:8041, job: service-8041, severity: critical, team: db}}
- FullDisk: {span: 03:34:20-03:52:41, node: n1, criticalFrom: 2543}
- Answer: {span: 03:39:04, choice: 205, lasts: 209}
- Chosen: {span: 03:39:04, receiver: pagerduty, alert: "QueueStuck n1{team=db}"}
- Firing: {span: 03:45:21-04:06:39, name: HighErrorRate, labels: {job: service-8002, severity: critical, team: db}}
- Answer: {span: 03:59:53, choice: 134}
- Chosen: {span: 03:59:53, receiver: db-b-phone, alert: "HighErrorRate default{team=db}"}
- HandBack: {span: 04:10:25, kind: CHANGE_DURATION, choice: 362}
