# The button on the message about a server that is back must not cover its array, which has paged by itself since.
seed: 1434823
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 900}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- DegradedRaid: {span: 03:13:03-03:51:48, node: n2, leavesAt: 1428}
- FullDisk: {span: 03:22:45-03:37:15, node: n1, criticalFrom: 1365}
- Outage: {span: 03:23:48-03:25:57, nodes: [n2]}
- LateAnswer: {span: 03:28:32, choice: 147}
- Chosen: {span: 03:28:32, receiver: db-chat, alert: "node_failure n2"}
- Firing: {span: 03:39:16-03:40:20, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:41:05-03:42:13, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Edit: {span: 03:42:02, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 1680, every: 1680}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 900}], groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [], groupBy: "", unless: []}]}
- Firing: {span: 03:42:58-03:44:00, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:45:07-03:46:12, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:47:02-03:47:56, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Firing: {span: 03:48:37-04:06:37, name: CrashLoop, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: web}}
- Outage: {span: 03:49:29-03:50:23, nodes: [n5]}
- Outage: {span: 03:51:03-03:51:59, nodes: [n5]}
- Outage: {span: 03:53:02-03:54:13, nodes: [n5]}
- Outage: {span: 03:55:03-03:56:11, nodes: [n5]}
- Outage: {span: 03:57:09-03:58:01, nodes: [n5]}
- Outage: {span: 03:58:45-03:59:57, nodes: [n5]}
