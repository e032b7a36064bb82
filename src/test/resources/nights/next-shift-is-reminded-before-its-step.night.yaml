# Hours replace a row that has escalated to a rota, and the shift changes. The next person gets a reminder before the step of the new row is due.
seed: 900857
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 1380, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, delay: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [oncall, manager], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 360}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 180, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 240, every: 240}
- QuietHours: {span: 03:00:00-03:44:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- LateClock: {span: 03:00:00, millis: 188}
- Firing: {span: 03:06:45-03:07:38, name: CrashLoop, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Firing: {span: 03:08:26-03:09:41, name: CrashLoop, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Press: {span: 03:10:20, silences: true, choice: 290}
- Firing: {span: 03:10:36-03:11:32, name: CrashLoop, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Answer: {span: 03:11:24, choice: 240, lasts: 180}
- Chosen: {span: 03:11:24, receiver: db-a-ownpager, alert: "CrashLoop n2{team=db}"}
- Firing: {span: 03:12:24-03:13:25, name: CrashLoop, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Outage: {span: 03:22:36-03:40:01, nodes: [n5], prometheus: true}
- QuietHours: {span: 03:23:00-04:04:00, person: shop-lead}
- LayerFault: {span: 03:24:09-03:39:08, node: n4, layer: PROXY}
- QuietHours: {span: 03:25:00-04:01:00, person: manager}
- LayerFault: {span: 03:25:48-03:39:32, node: n2, layer: CACHE}
- Firing: {span: 03:26:03-03:40:31, name: QueueStuck, node: n5, labels: {instance: n5:8041, job: service-8041, severity: warning, team: db}}
- Firing: {span: 03:28:44-03:47:01, name: AppServerDown, node: n5, labels: {instance: n5:8005, job: service-8005, severity: warning, team: db}}
- Firing: {span: 03:29:59-03:40:31, name: QueueStuck, node: n5, labels: {instance: n5:8042, job: service-8042, severity: warning, team: db}}
- Press: {span: 03:30:44, choice: 572}
- Chosen: {span: 03:30:44, receiver: shop-a-call, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n4, env=prod, instance=n4:9100, job=node, switch=sw1}"}
- LayerFault: {span: 03:34:29-03:39:31, node: n1, layer: DISK}
- QuietHours: {span: 03:35:00-04:35:00, person: db-a}
- LayerFault: {span: 03:36:04-03:46:20, node: n2, layer: PROBE}
- Silence: {span: 03:41:28-04:23:57, matchers: [{label: team, values: [db]}]}
- Takeover: {span: 03:57:45-04:13:45, rota: oncall, person: ops-a}
