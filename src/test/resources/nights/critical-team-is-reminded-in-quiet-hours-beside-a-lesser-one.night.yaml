# The step of a warning falls into quiet hours, and must not postpone the reminders of a critical team.
seed: 19487
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw1, appTeam: shop}
  - {name: n2, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n3, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:17:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}], groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 120, delay: 120, groupBy: "", unless: []}
  windows:
  - {span: 03:23:00-03:41:00, matchers: [{label: team, values: [db]}]}
  handover: 1860
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 240, every: 360, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:30:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, every: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- QuietHours: {span: 03:00:00-04:06:00, person: db-lead}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 600}
- QuietHours: {span: 03:00:00-04:10:00, person: shop-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 480, every: 300}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Takeover: {span: 03:06:23-03:30:23, rota: oncall, person: shop-a}
- Firing: {span: 03:11:05-03:26:28, name: AppServerDown, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: shop}}
- Relabel: {span: 03:23:25, node: n5, team: db}
- Edit: {span: 03:23:26, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 120, groupBy: none, unless: []}, {labels: [{label: team, values: [db]}], hours: 03:38:00-04:26:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 480}], groupWait: 120, groupBy: "", unless: []}]}
- Outage: {span: 03:39:14-04:03:51, nodes: [n3, n4, n5, n6]}
- QuietHours: {span: 03:40:00-04:47:00, person: db-b}
- QuietHours: {span: 03:47:00-04:37:00, person: manager}
- Firing: {span: 03:47:44-04:04:21, name: QueueStuck, node: n3, labels: {instance: n3:8030, job: service-8030, severity: critical, team: db}}
- Firing: {span: 03:49:54-04:04:21, name: QueueStuck, node: n4, labels: {instance: n4:8031, job: service-8031, severity: critical, team: db}}
- QuietHours: {span: 03:50:00-04:16:00, person: ops-b}
