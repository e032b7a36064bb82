# Two teams of one person begin together.
seed: 3962
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw8}
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n3, team: web, env: test, place: sw5}
  - {name: n4, team: web, env: prod, place: sw9}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n6, team: shop, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw9, appTeam: shop}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n10, team: db, env: test, place: sw7}
  - {name: n11, team: web, env: prod, place: sw1}
  - {name: n12, team: web, env: prod, place: sw1}
  - {name: n13, team: db, env: test, place: sw3}
  - {name: n14, team: shop, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw9}
  - {name: n16, team: shop, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw7, appTeam: shop}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n19, team: web, env: prod, place: sw9}
  - {name: n20, team: web, env: prod, place: sw1}
  - {name: n21, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:28:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1080, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-04:06:00, person: db-lead}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 300, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- QuietHours: {span: 03:00:00-03:44:00, person: web-a}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 420}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 60, every: 540}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 180, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- LostExporter: {span: 03:14:33-03:29:34, node: n20}
- LostExporter: {span: 03:14:33-03:29:34, node: n6}
- LostExporter: {span: 03:14:33-03:29:34, node: n21}
- LostExporter: {span: 03:14:33-03:29:34, node: n18}
- LostExporter: {span: 03:14:33-03:29:34, node: n10}
- Takeover: {span: 03:15:21-03:44:21, rota: db-oncall, person: shop-a}
- Press: {span: 03:19:08, silences: true, choice: 714}
- Chosen: {span: 03:19:08, receiver: web-chat, alert: "nodes_down n10 and others"}
- Outage: {span: 03:22:34-03:29:34, nodes: [n20, n6, n21, n18, n10]}
- Firing: {span: 03:30:20-04:03:30, name: AppServerDown, labels: {job: service-8001, severity: warning, team: db}}
- Outage: {span: 03:32:13-03:56:30, nodes: [n4, n3, n19, n5, n1, n7, n11], prometheus: true}
- QuietHours: {span: 03:33:00-04:25:00, person: web-b}
- Answer: {span: 03:33:24, choice: 529}
- Chosen: {span: 03:33:24, receiver: pagerduty, alert: "nodes_unreachable switch sw9"}
- Edit: {span: 03:33:25, rows: [{labels: [{label: team, values: [db]}], hours: 02:00:00-03:28:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1080, every: 1200}], groupWait: 30, delay: 60, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-lead], steps: [], groupWait: 30, continues: true, groupBy: none, unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}]}
- Answer: {span: 03:34:14, choice: 906}
- Chosen: {span: 03:34:14, receiver: shop-chat, alert: "nodes_down n1 and others"}
- Firing: {span: 03:35:16-03:57:00, name: QueueStuck, node: n3, labels: {instance: n3:8040, job: service-8040, severity: warning, team: shop}}
- QuietHours: {span: 03:36:00-04:31:00, person: shop-a}
- QuietHours: {span: 03:36:00-04:24:00, person: ops-a}
- Answer: {span: 03:37:48, choice: 375}
- Chosen: {span: 03:37:48, receiver: web-lead-phone, alert: "nodes_down n1 and others"}
- Takeover: {span: 03:45:05-03:56:57, rota: oncall, person: ops-b}
- QuietHours: {span: 03:46:00-04:21:00, person: db-b}
- QuietHours: {span: 03:55:00-04:36:00, person: web-lead}
- Takeover: {span: 03:57:31-04:29:31, rota: oncall, person: web-b}
