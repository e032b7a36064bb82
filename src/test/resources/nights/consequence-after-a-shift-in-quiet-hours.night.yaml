# A critical consequence must not wait for the morning of the previous person.
seed: 91047
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:10:00-09:40:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 1440, every: 900}], groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [{to: [web-chat], after: 780, every: 780}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [noc, web-oncall], steps: [{to: [noc], after: 3240, every: 3240}], groupWait: 120, delay: 60, groupBy: "", unless: []}
  windows:
  - {span: 02:00:00-03:15:00, matchers: [{label: node, values: [n1]}]}
  handover: 2580
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 420}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 120, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 480, every: 360}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- QuietHours: {span: 03:00:00-03:54:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, after: 480, every: 540}
- QuietHours: {span: 03:00:00-04:09:00, person: web-b}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-call, every: 660, onlyCritical: true}
- QuietHours: {span: 03:00:00-04:03:00, person: manager}
- Takeover: {span: 03:02:01-03:45:01, rota: oncall, person: db-lead}
- Silence: {span: 03:04:39-03:24:14, matchers: [{label: instance, values: [n6:9100]}]}
- Silence: {span: 03:05:19-03:47:40, matchers: [{label: alertname, values: [AppServerDown]}]}
- Firing: {span: 03:20:16-03:56:38, name: HighErrorRate, node: n1, labels: {instance: n1:8002, job: service-8002, severity: warning, team: db}}
- Takeover: {span: 03:25:37-03:45:36, rota: db-oncall, person: db-a}
- Firing: {span: 03:28:42-04:12:50, name: AppServerDown, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:31:27-04:05:49, nodes: [n1, n5]}
- QuietHours: {span: 03:32:00-04:04:00, person: db-a}
- Firing: {span: 03:35:33-04:06:19, name: QueueStuck, node: n1, labels: {instance: n1:8041, job: service-8041, severity: warning, team: db}}
- Answer: {span: 03:41:17, choice: 728, lasts: 180}
- Chosen: {span: 03:41:17, receiver: db-chat, alert: "nodes_unreachable switch sw1"}
- QuietHours: {span: 03:42:00-04:03:00, person: web-a}
- QuietHours: {span: 03:44:00-04:45:00, person: db-lead}
- QuietHours: {span: 03:45:00-04:36:00, person: web-lead}
- Firing: {span: 03:46:22-04:06:19, name: QueueStuck, node: n5, labels: {instance: n5:8042, job: service-8042, severity: critical, team: db}}
- QuietHours: {span: 03:52:00-04:18:00, person: db-b}
- QuietHours: {span: 03:58:00-05:06:00, person: ops-b}
- QuietHours: {span: 03:59:00-04:58:00, person: shop-b}
