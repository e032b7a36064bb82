# The call of a critical team beside a lesser one is withdrawn and then needed again.
seed: 6682
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: test, place: sw1}
  - {name: n6, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:21:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 180, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 180, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call}
- QuietHours: {span: 03:00:00-03:50:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 480}
- Takeover: {span: 03:08:03-03:54:03, rota: oncall, person: db-a}
- Firing: {span: 03:29:29-03:30:40, name: AppServerDown, node: n4, labels: {instance: n4:8001, job: service-8001, severity: warning, team: shop}}
- Outage: {span: 03:32:57-03:34:07, nodes: [n4]}
- QuietHours: {span: 03:33:00-04:43:00, person: db-a}
- QuietHours: {span: 03:33:00-04:01:00, person: ops-b}
- Outage: {span: 03:34:57-03:36:03, nodes: [n4]}
- Outage: {span: 03:36:55-03:38:12, nodes: [n4]}
- Outage: {span: 03:39:07-03:40:15, nodes: [n4]}
- Outage: {span: 03:41:25-03:42:45, nodes: [n4]}
- Takeover: {span: 03:41:30-03:44:16, rota: db-oncall, person: db-b}
- Outage: {span: 03:43:50-03:58:50, nodes: [n4]}
- Firing: {span: 03:46:07-03:47:49, name: AppServerDown, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: db}}
- Firing: {span: 03:46:28-03:59:20, name: QueueStuck, node: n4, labels: {instance: n4:8032, job: service-8032, severity: warning, team: db}}
- Firing: {span: 03:48:20-03:59:20, name: QueueStuck, node: n4, labels: {instance: n4:8033, job: service-8033, severity: critical, team: db}}
