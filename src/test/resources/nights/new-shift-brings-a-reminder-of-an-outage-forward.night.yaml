# a call is repeated: ops-a-phone gets "fired nodes_down n10 and others" at 03:53:47 (reminder: still not acknowledged)
seed: 1341128
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw8}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n3, team: db, env: prod, place: sw9}
  - {name: n4, team: web, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw6}
  - {name: n6, team: shop, env: prod, place: sw1, appTeam: web}
  - {name: n7, team: db, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw7}
  - {name: n9, team: shop, env: prod, place: sw6, appTeam: web}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: web, env: test, place: sw5}
  - {name: n13, team: web, env: prod, place: sw8}
  - {name: n14, team: shop, env: prod, place: sw1, appTeam: web}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n16, team: db, env: prod, place: sw6}
  - {name: n17, team: web, env: prod, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw4}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 840, every: 840}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-lead], steps: [{to: [noc], after: 1620, every: 1620}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, delay: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:12:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-lead], after: 840, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3900
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 300}
- QuietHours: {span: 03:00:00-04:06:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: db-b-call}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 120, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- QuietHours: {span: 03:00:00-03:42:00, person: web-a}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, after: 480}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- Takeover: {span: 03:01:10-03:43:10, rota: web-oncall, person: manager}
- Outage: {span: 03:20:01-03:54:21, nodes: [n10, n3, n17, n14, n15, n4, n8], prometheus: true}
- LayerFault: {span: 03:20:33-03:44:43, node: n4, layer: CACHE}
- LayerFault: {span: 03:20:35-03:44:29, node: n4, layer: PROBE}
- LayerFault: {span: 03:21:07-03:57:24, node: n1, layer: DATABASE}
- LayerFault: {span: 03:21:46-03:45:44, node: n4, layer: PROXY}
- Silence: {span: 03:22:01-03:57:04, matchers: [{label: alertname, values: [AppServerDown]}]}
- LayerFault: {span: 03:22:02-03:22:51, node: n1, layer: PROBE}
- LayerFault: {span: 03:22:02-03:44:35, node: n2, layer: DISK}
- LayerFault: {span: 03:22:21-03:45:12, node: n3, layer: PROBE}
- QuietHours: {span: 03:24:00-04:32:00, person: manager}
- LayerFault: {span: 03:24:04-03:24:50, node: n1, layer: PROBE}
- Firing: {span: 03:25:01-03:54:51, name: QueueStuck, node: n17, labels: {instance: n17:8057, job: service-8057, severity: warning, team: db}}
- Firing: {span: 03:25:47-04:01:21, name: HighErrorRate, node: n4, labels: {instance: n4:8001, job: service-8001, severity: critical, team: shop}}
- LayerFault: {span: 03:26:11-03:26:57, node: n1, layer: PROBE}
- LayerFault: {span: 03:27:44-03:29:23, node: n1, layer: PROBE}
- Outage: {span: 03:27:45-03:29:30, nodes: [site1, n5, n7]}
- LayerFault: {span: 03:30:43-03:31:29, node: n1, layer: PROBE}
- LayerFault: {span: 03:32:40-03:46:42, node: n1, layer: PROBE}
- Firing: {span: 03:33:18-04:15:07, name: AppServerDown, node: n10, labels: {instance: n10:8003, job: service-8003, severity: critical, team: db}}
- Outage: {span: 03:35:01-03:50:01, nodes: [n13, n1, n6, n2, n18]}
- QuietHours: {span: 03:41:00-04:01:00, person: shop-b}
- Firing: {span: 03:41:45-03:50:31, name: QueueStuck, node: n1, labels: {instance: n1:8058, job: service-8058, severity: warning, team: db}}
- Firing: {span: 03:42:19-03:50:31, name: QueueStuck, node: n1, labels: {instance: n1:8059, job: service-8059, severity: critical, team: db}}
- Takeover: {span: 03:42:27-04:18:27, rota: db-oncall, person: db-lead}
- Press: {span: 03:46:36, choice: 328}
- Chosen: {span: 03:46:36, receiver: db-lead-call, alert: "nodes_unreachable switch sw3"}
- QuietHours: {span: 03:53:00-04:30:00, person: shop-a}
- Takeover: {span: 03:53:19-04:30:19, rota: shop-oncall, person: db-a}
- QuietHours: {span: 03:54:00-04:18:00, person: shop-lead}
