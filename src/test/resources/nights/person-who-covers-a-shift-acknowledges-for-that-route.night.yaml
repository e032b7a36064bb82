# Somebody of an affected team acknowledges while covering a shift on the cause's own route.
seed: 16968
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:23:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 1260, every: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 1140, every: 600}], groupWait: 30, delay: 180, groupBy: none, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:17:00-09:40:00, receivers: [web-chat, web-oncall], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call}
- QuietHours: {span: 03:00:00-03:59:00, person: db-lead}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 300, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 720, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:44:00, person: web-b}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 480, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- QuietHours: {span: 03:00:00-03:28:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 480, every: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Firing: {span: 03:13:28-03:34:47, name: HighErrorRate, node: n4, labels: {instance: n4:8000, job: service-8000, severity: warning, team: web}}
- QuietHours: {span: 03:32:00-03:59:00, person: web-a}
- Outage: {span: 03:32:27-04:04:25, nodes: [n2, n3, n4]}
- QuietHours: {span: 03:33:00-04:03:00, person: manager}
- QuietHours: {span: 03:34:00-04:01:00, person: shop-lead}
- Firing: {span: 03:34:48-04:11:25, name: AppServerDown, labels: {job: service-8002, severity: warning, team: shop}}
- Firing: {span: 03:43:36-04:04:55, name: QueueStuck, node: n3, labels: {instance: n3:8043, job: service-8043, severity: critical, team: web}}
- Takeover: {span: 03:45:34-04:04:34, rota: oncall, person: shop-b}
- Answer: {span: 03:45:42, choice: 748}
- Answer: {span: 03:45:42, choice: 261}
- Chosen: {span: 03:45:42, receiver: shop-b-phone, alert: "nodes_unreachable switch sw2"}
- Chosen: {span: 03:45:42, receiver: shop-b-phone, alert: "AppServerDown default{team=shop}"}
- Takeover: {span: 03:46:26-03:49:01, rota: shop-oncall, person: shop-b}
- Firing: {span: 03:46:39-04:04:55, name: QueueStuck, node: n4, labels: {instance: n4:8044, job: service-8044, severity: critical, team: web}}
- QuietHours: {span: 03:51:00-04:29:00, person: ops-a}
- QuietHours: {span: 03:57:00-04:43:00, person: db-b}
- QuietHours: {span: 03:59:00-04:43:00, person: db-a}
