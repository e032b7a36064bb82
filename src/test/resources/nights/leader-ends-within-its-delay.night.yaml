# A leader ends within the delay of its row, and has paged nobody. Its follower pages when its own delay is over.
seed: 901342
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: test, place: sw1}
  - {name: site6, team: shop, env: prod, place: nowhere}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-09:40:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 300, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:31:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 420, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 420, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- QuietHours: {span: 03:00:00-03:31:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- Silence: {span: 03:04:15-03:12:46, matchers: [{label: node, values: [n3]}]}
- Outage: {span: 03:04:45-03:09:50, nodes: [n3], prometheus: true}
- QuietHours: {span: 03:05:00-03:48:00, person: manager}
- Firing: {span: 03:05:51-03:16:50, name: AppServerDown, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- Press: {span: 03:06:03, choice: 665}
- Firing: {span: 03:06:17-03:10:20, name: QueueStuck, node: n3, labels: {instance: n3:8039, job: service-8039, severity: critical, team: db}}
- QuietHours: {span: 03:09:00-03:59:00, person: shop-b}
- Takeover: {span: 03:13:49-03:44:49, rota: oncall, person: db-lead}
- LayerFault: {span: 03:18:31-03:24:25, node: n2, layer: DATABASE}
- LayerFault: {span: 03:18:33-03:24:44, node: n4, layer: PROXY}
- LayerFault: {span: 03:18:35-03:24:27, node: n3, layer: PROXY}
- LayerFault: {span: 03:19:09-03:24:47, node: n2, layer: PROXY}
- Firing: {span: 03:19:24-03:38:53, name: AppServerDown, labels: {job: service-8000, severity: warning, team: shop}}
- LayerFault: {span: 03:19:47-03:24:30, node: n1, layer: CACHE}
- Answer: {span: 03:20:04, choice: 383}
- Chosen: {span: 03:20:04, receiver: db-chat, alert: "postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw1}"}
- LayerFault: {span: 03:20:08-03:30:31, node: n1, layer: PROXY}
- Press: {span: 03:21:39, silences: true, choice: 134}
- LayerFault: {span: 03:26:05-03:27:20, node: n2, layer: PROBE}
- Outage: {span: 03:26:21-03:41:51, nodes: [site6, site5, site4, site3, site2, site1]}
- LayerFault: {span: 03:26:44-03:28:51, node: n3, layer: CACHE}
