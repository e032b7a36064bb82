# A waiting call goes to the next person while the readings are normal, and is sent when they are bad.
seed: 811573
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 1440, every: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 240, every: 720}
- QuietHours: {span: 03:00:00-03:51:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call}
- DeadMethod: {span: 03:00:00-03:46:00, receiver: db-lead-phone}
- DeadMethod: {span: 03:00:00-03:46:00, receiver: db-lead-call}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 360}
- QuietHours: {span: 03:00:00-03:55:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 480}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: shop-lead-phone}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: shop-lead-call}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- DeadMethod: {span: 03:00:00-03:20:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 480, every: 660}
- QuietHours: {span: 03:00:00-04:09:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- QuietHours: {span: 03:00:00-03:56:00, person: manager}
- SteadyScrapes: {span: 03:00:00, every: 30}
- QuietHours: {span: 03:15:00-04:13:00, person: ops-a}
- Backlog: {span: 03:19:39-03:21:09, node: n4}
- DegradedRaid: {span: 03:19:42-03:39:27, node: n4, leavesAt: 1767}
- Backlog: {span: 03:23:57-03:25:27, node: n4}
- Firing: {span: 03:27:54-03:37:29, name: AppServerDown, node: n2, labels: {instance: n2:8001, job: service-8001, severity: warning, team: db}}
- Backlog: {span: 03:28:16-03:29:47, node: n4}
- Firing: {span: 03:28:56-03:45:52, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- QuietHours: {span: 03:29:00-03:55:00, person: db-lead}
- Outage: {span: 03:29:27-03:32:00, nodes: [n4]}
- Backlog: {span: 03:32:37-03:34:07, node: n4}
- QuietHours: {span: 03:35:00-04:17:00, person: shop-lead}
- Restart: {span: 03:36:41}
- Backlog: {span: 03:36:55-03:38:28, node: n4}
- Answer: {span: 03:38:33, choice: 957, lasts: 660}
- Chosen: {span: 03:38:33, receiver: db-a-phone, alert: "backlog n4/backlog_bytes{env=prod, instance=n4:9100, job=node, switch=sw2}"}
- Answer: {span: 03:40:46, choice: 198}
- Chosen: {span: 03:40:46, receiver: db-a-phone, alert: "HighErrorRate n2{team=db}"}
- Backlog: {span: 03:41:17-03:42:49, node: n4}
- Backlog: {span: 03:45:39-03:47:11, node: n4}
- Backlog: {span: 03:49:59-03:51:32, node: n4}
- Backlog: {span: 03:54:21-03:55:51, node: n4}
- Backlog: {span: 03:58:38-04:00:09, node: n4}
