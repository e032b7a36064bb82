# An override withdraws a call that waits, and ends while the alert is still unacknowledged.
seed: 8297
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1, appTeam: web}
  - {name: n5, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:29:00-04:17:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 720, every: 600}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}], groupWait: 120, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1380, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-lead], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 1200
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:44:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 480, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 180, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-call}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 120, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 60, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- Outage: {span: 03:47:23-04:30:13, nodes: [n1], prometheus: true}
- Takeover: {span: 03:47:48-04:23:48, rota: db-oncall, person: ops-a}
- Firing: {span: 03:47:50-04:37:13, name: AppServerDown, labels: {job: service-8001, severity: critical, team: shop}}
- Takeover: {span: 03:48:10-04:23:10, rota: shop-oncall, person: web-a}
- QuietHours: {span: 04:04:00-05:01:00, person: ops-a}
- Firing: {span: 04:04:42-04:30:43, name: QueueStuck, node: n1, labels: {instance: n1:8036, job: service-8036, severity: critical, team: shop}}
- QuietHours: {span: 04:05:00-04:52:00, person: db-b}
- Restart: {span: 04:16:17}
- QuietHours: {span: 04:25:00-05:29:00, person: shop-b}
- QuietHours: {span: 04:27:00-05:01:00, person: db-lead}
- QuietHours: {span: 04:29:00-05:35:00, person: manager}
