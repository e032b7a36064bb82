# An application that outlasts its server must reach the row whose hours have begun meanwhile.
seed: 1438120
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-09:40:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1260, every: 1200}], groupWait: 120, groupBy: "", unless: [], zone: America/Halifax}
  - {labels: [{label: team, values: [shop]}], hours: 03:08:00-03:47:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [shop]}], hours: 03:47:00-13:47:00, receivers: [noc, shop-oncall], steps: [{to: [noc], after: 1980, every: 1980}], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [manager], after: 1140}], groupWait: 30, groupBy: "", unless: [[{label: env, values: [prod]}]]}
  windows: []
  handover: 4860
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/push}
- ContactMethod: {span: 03:00:00, receiver: db-a/sms, after: 240, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b/push}
- ContactMethod: {span: 03:00:00, receiver: db-lead/sms}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms, every: 660}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b/sms, every: 600}
- ContactMethod: {span: 03:00:00, receiver: shop-b/call, after: 120, every: 540}
- QuietHours: {span: 03:00:00-03:34:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead/push}
- ContactMethod: {span: 03:00:00, receiver: web-a/push}
- ContactMethod: {span: 03:00:00, receiver: web-b/push}
- ContactMethod: {span: 03:00:00, receiver: web-b/call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b/push, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-b/sms, after: 240}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- QuietHours: {span: 03:00:00-03:31:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager/sms, every: 300}
- ContactMethod: {span: 03:00:00, receiver: manager/call, after: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Abroad: {span: 03:00:00, person: shop-b, zone: America/Los_Angeles}
- Abroad: {span: 03:00:00, person: ops-b, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: db-b, zone: Asia/Kathmandu}
- Abroad: {span: 03:00:00, person: web-b, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: shop-lead, zone: America/St_Johns}
- Abroad: {span: 03:00:00, person: web-a, zone: America/Halifax}
- LateClock: {span: 03:00:00, millis: 437}
- LostExporter: {span: 03:06:44-03:09:57, node: n4, prometheus: true}
- Answer: {span: 03:07:11, choice: 324}
- HandBack: {span: 03:07:47, kind: PASS_ON, choice: 686, lasts: 300}
- Answer: {span: 03:08:09, choice: 597}
- Chosen: {span: 03:08:09, receiver: ops-a-phone, alert: "InstanceDown n4{team=db}"}
- Takeover: {span: 03:20:30-03:57:30, rota: web-oncall, person: web-lead}
- Takeover: {span: 03:23:32-04:12:32, rota: shop-oncall, person: db-a}
- Takeover: {span: 03:37:21-03:53:21, rota: db-oncall, person: web-lead}
- QuietHours: {span: 03:48:00-04:53:00, person: db-b}
- Outage: {span: 03:48:57-04:04:34, nodes: [n1], prometheus: true}
- QuietHours: {span: 03:50:00-04:10:00, person: web-b}
- Answer: {span: 03:53:42, choice: 123}
- Chosen: {span: 03:53:42, receiver: db-a/sms, alert: "node_failure n1"}
- Firing: {span: 03:55:32-04:11:34, name: AppServerDown, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: shop}}
- Answer: {span: 03:56:18, choice: 906}
- HandBack: {span: 03:57:21, kind: PASS_ON, choice: 138, lasts: 60}
- QuietHours: {span: 04:01:00-04:59:00, person: shop-lead}
- QuietHours: {span: 04:03:00-04:57:00, person: web-a}
- HandBack: {span: 04:08:05, kind: CHANGE_DURATION, choice: 36, lasts: 240}
