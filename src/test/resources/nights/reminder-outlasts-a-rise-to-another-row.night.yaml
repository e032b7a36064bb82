# The default escalation has notified a person, and a rise brings the alert to a row with steps. That person is reminded no more.
seed: 900770
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw1}
  - {name: n7, team: db, env: test, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:06:00-27:58:00, receivers: [db-chat, db-oncall], groupWait: 30, continues: true, groupBy: switch, unless: [[{label: env, values: [prod]}]]}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 04:06:00-27:58:00, receivers: [db-pager, db-lead], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 780, every: 720}], groupWait: 30, delay: 300, groupBy: "", unless: [[{label: node, values: [n5]}]]}
  - {labels: [{label: team, values: [db]}], hours: 03:58:00-04:06:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:38:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}]], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 960}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 04:06:00-27:58:00, receivers: [web-chat, web-oncall], groupWait: 30, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:58:00-04:06:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/sms, every: 660}
- ContactMethod: {span: 03:00:00, receiver: db-a/call, every: 300}
- QuietHours: {span: 03:00:00-03:45:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b/sms}
- ContactMethod: {span: 03:00:00, receiver: db-lead/push}
- ContactMethod: {span: 03:00:00, receiver: db-lead/sms, after: 240, every: 300}
- QuietHours: {span: 03:00:00-03:45:00, person: db-lead}
- ContactMethod: {span: 03:00:00, receiver: shop-a/push}
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b/sms, every: 660}
- ContactMethod: {span: 03:00:00, receiver: shop-lead/sms, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, every: 660}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-b/sms}
- ContactMethod: {span: 03:00:00, receiver: web-b/call, after: 180, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-lead/sms, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-lead/call, after: 60, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:23:00, person: web-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a/push, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Abroad: {span: 03:00:00, person: db-a, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: db-lead, zone: America/St_Johns}
- Abroad: {span: 03:00:00, person: web-lead, zone: America/Los_Angeles}
- Abroad: {span: 03:00:00, person: db-b, zone: Asia/Kathmandu}
- Abroad: {span: 03:00:00, person: ops-a, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: ops-b, zone: Asia/Kathmandu}
- QuietHours: {span: 03:02:00-03:34:00, person: db-b}
- Takeover: {span: 03:21:59-04:17:59, rota: shop-oncall, person: ops-a}
- QuietHours: {span: 03:26:00-03:58:00, person: ops-a}
- QuietHours: {span: 03:27:00-04:33:00, person: ops-b}
- Firing: {span: 03:39:20-03:59:19, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: web}}
- LostExporter: {span: 03:45:34-04:22:12, node: n2}
- FullDisk: {span: 03:45:34-04:22:12, node: n1, criticalFrom: 3722}
