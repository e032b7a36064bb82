# An alert resolves while another one that its messages have named still fails.
seed: 4132
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2, appTeam: db}
  - {name: n2, team: web, env: prod, place: sw3, appTeam: web}
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: db, env: test, place: sw1}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-lead], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [], groupWait: 30, continues: true, delay: 240, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 60, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:32:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 120, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager}
- QuietHours: {span: 03:00:00-04:02:00, person: web-b}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 120, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:24:00, person: web-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 240}
- QuietHours: {span: 03:00:00-03:44:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Firing: {span: 03:04:40-03:44:49, name: AppServerDown, labels: {job: service-8003, severity: warning, team: db}}
- Takeover: {span: 03:17:56-03:43:56, rota: shop-oncall, person: db-a}
- Firing: {span: 03:31:21-04:08:25, name: AppServerDown, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: web}}
- Outage: {span: 03:33:18-03:51:32, nodes: [n2, n3], prometheus: true}
- Answer: {span: 03:33:37, choice: 974}
- Chosen: {span: 03:33:37, receiver: web-pager, alert: "AppServerDown n2{team=web}"}
- Answer: {span: 03:33:42, choice: 38}
- Chosen: {span: 03:33:42, receiver: web-pager, alert: "nodes_unreachable switch sw3"}
- HandBack: {span: 03:34:41, kind: WITHDRAW, choice: 626, lasts: 360}
- HandBack: {span: 03:35:03, kind: WITHDRAW, choice: 153, lasts: 300}
- Answer: {span: 03:35:47, choice: 679}
- Chosen: {span: 03:35:47, receiver: web-chat, alert: "nodes_unreachable switch sw3"}
- Outage: {span: 03:38:19-04:06:32, nodes: [site2, site1]}
- Firing: {span: 03:38:23-03:58:32, name: AppServerDown, node: n3, labels: {instance: n3:8002, job: service-8002, severity: warning, team: web}}
- Answer: {span: 03:38:29, choice: 370}
- Chosen: {span: 03:38:29, receiver: slack, alert: "AppServerDown default{team=db}"}
- Answer: {span: 03:38:34, choice: 297}
- Chosen: {span: 03:38:34, receiver: web-pager, alert: "AppServerDown n2{team=web}"}
- Answer: {span: 03:39:05, choice: 557}
- Chosen: {span: 03:39:05, receiver: web-pager, alert: "nodes_unreachable tocsin"}
- QuietHours: {span: 03:40:00-04:37:00, person: db-b}
- Answer: {span: 03:40:09, choice: 334}
- Firing: {span: 03:40:11-03:52:02, name: QueueStuck, node: n2, labels: {instance: n2:8039, job: service-8039, severity: critical, team: web}}
- HandBack: {span: 03:40:27, kind: CHANGE_DURATION, choice: 123, lasts: 60}
- Takeover: {span: 03:45:18-04:13:18, rota: web-oncall, person: db-b}
- QuietHours: {span: 03:47:00-04:09:00, person: shop-lead}
- Answer: {span: 03:48:00, choice: 285}
- Chosen: {span: 03:48:00, receiver: db-b-call, alert: "nodes_unreachable tocsin"}
- Edit: {span: 03:48:02, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [], groupWait: 30, continues: true, delay: 240, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 840}], groupWait: 120, groupBy: switch, unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-lead], steps: [], groupWait: 30, groupBy: "", unless: []}]}
- QuietHours: {span: 03:50:00-04:46:00, person: ops-b}
