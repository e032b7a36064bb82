# One team acknowledges a switch while the other waits for its delay, so the default routing pauses.
seed: 812170
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1, appTeam: web}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:53:00-27:39:00, receivers: [shop-chat, shop-pager, shop-oncall], steps: [], groupWait: 30, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:39:00-03:53:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:53:00-27:39:00, receivers: [web-chat], steps: [{to: [web-chat], after: 840, every: 840}], groupWait: 30, continues: true, delay: 120, groupBy: "", unless: [[{label: env, values: [prod]}]]}
  - {labels: [{label: team, values: [web]}], hours: 03:53:00-27:39:00, receivers: [noc], steps: [{to: [noc], after: 2640, every: 2640}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 120, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 60, every: 420, onlyCritical: true}
- QuietHours: {span: 03:00:00-04:05:00, person: db-b}
- ContactMethod: {span: 03:00:00, receiver: db-lead/push}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 720}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- QuietHours: {span: 03:00:00-03:32:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b/push, every: 660}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 180}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:49:00, person: web-a}
- ContactMethod: {span: 03:00:00, receiver: web-b/sms, every: 720}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead/push}
- ContactMethod: {span: 03:00:00, receiver: web-lead/sms, after: 120, every: 720}
- ContactMethod: {span: 03:00:00, receiver: ops-a/sms, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b/push, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b/sms, after: 60}
- QuietHours: {span: 03:00:00-03:49:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager/sms}
- ContactMethod: {span: 03:00:00, receiver: manager/call, after: 360, onlyCritical: true}
- Abroad: {span: 03:00:00, person: db-b, zone: America/Los_Angeles}
- Abroad: {span: 03:00:00, person: shop-a, zone: America/St_Johns}
- Abroad: {span: 03:00:00, person: web-a, zone: America/Los_Angeles}
- Abroad: {span: 03:00:00, person: ops-b, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: db-lead, zone: Asia/Kathmandu}
- Abroad: {span: 03:00:00, person: web-b, zone: America/Halifax}
- Abroad: {span: 03:00:00, person: web-lead, zone: America/St_Johns}
- Outage: {span: 03:24:03-03:55:05, nodes: [n1, n2, n7], prometheus: true}
- Answer: {span: 03:26:37, choice: 680}
- Chosen: {span: 03:26:37, receiver: noc, alert: "nodes_unreachable switch sw3"}
- Firing: {span: 03:27:15-04:02:05, name: HighErrorRate, node: n1, labels: {instance: n1:8002, job: service-8002, severity: warning, team: web}}
- Firing: {span: 03:28:46-03:39:31, name: AppServerDown, node: n7, labels: {instance: n7:8000, job: service-8000, severity: critical, team: web}}
- Silence: {span: 03:29:49-03:48:40, matchers: [{label: instance, values: [n1:9100]}]}
- FullDisk: {span: 03:32:43-03:57:33, node: n7, criticalFrom: 1963}
- Answer: {span: 03:32:53, choice: 423}
- Chosen: {span: 03:32:53, receiver: shop-a-call, alert: "nodes_unreachable switch sw3"}
- HandBack: {span: 03:33:55, kind: WITHDRAW, choice: 981, lasts: 420}
- QuietHours: {span: 03:34:00-04:22:00, person: db-lead}
- Answer: {span: 03:36:30, choice: 857}
- Chosen: {span: 03:36:30, receiver: shop-chat, alert: "nodes_unreachable switch sw3"}
- QuietHours: {span: 03:39:00-04:17:00, person: web-b}
- QuietHours: {span: 03:40:00-04:09:00, person: web-lead}
- Edit: {span: 03:41:27, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-lead], steps: [{to: [web-chat], after: 840, every: 840}], groupWait: 30, continues: true, delay: 180, groupBy: "", unless: [[{label: env, values: [prod]}], [{label: team, values: [web]}, {label: severity, values: [warning]}]]}, {labels: [{label: team, values: [web]}], receivers: [noc], steps: [{to: [noc], after: 2640, every: 2640}], groupWait: 30, delay: 60, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1380, every: 1200}], groupBy: "", unless: []}]}
- HandBack: {span: 03:42:02, kind: CHANGE_DURATION, choice: 675, lasts: 60}
- Answer: {span: 03:53:56, choice: 66}
- Chosen: {span: 03:53:56, receiver: ops-a/sms, alert: "nodes_unreachable switch sw3"}
