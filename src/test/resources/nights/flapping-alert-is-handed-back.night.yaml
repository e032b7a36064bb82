# The acknowledgement of a flapping node is withdrawn, and the node then dies for good.
seed: 3153
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3, appTeam: db}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:47:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1020, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- Silence: {span: 03:22:07-03:24:17, matchers: [{label: node, values: [n2]}]}
- Silence: {span: 03:27:30-03:32:24, matchers: [{label: alertname, values: [AppServerDown]}]}
- LostExporter: {span: 03:33:10-03:41:47, node: n2}
- Firing: {span: 03:35:13-03:36:16, name: CrashLoop, node: n2, labels: {instance: n2:8006, job: service-8006, severity: critical, team: db}}
- Firing: {span: 03:37:06-03:38:22, name: CrashLoop, node: n2, labels: {instance: n2:8006, job: service-8006, severity: critical, team: db}}
- Edit: {span: 03:37:52, rows: [{labels: [{label: team, values: [db]}], hours: 02:00:00-03:47:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3420, every: 3420}], groupWait: 120, groupBy: "", unless: []}]}
- Firing: {span: 03:39:19-03:40:26, name: CrashLoop, node: n2, labels: {instance: n2:8006, job: service-8006, severity: critical, team: db}}
- Firing: {span: 03:41:30-03:42:35, name: CrashLoop, node: n2, labels: {instance: n2:8006, job: service-8006, severity: critical, team: db}}
- Answer: {span: 03:42:27, choice: 745}
- Chosen: {span: 03:42:27, receiver: db-chat, alert: "CrashLoop n2{team=db}"}
- Firing: {span: 03:43:28-03:53:28, name: CrashLoop, node: n2, labels: {instance: n2:8006, job: service-8006, severity: critical, team: db}}
- Outage: {span: 03:47:12-03:48:31, nodes: [n2]}
- Answer: {span: 03:48:02, choice: 499}
- Chosen: {span: 03:48:02, receiver: shop-chat, alert: "node_failure n2"}
- Outage: {span: 03:49:25-03:50:29, nodes: [n2]}
- Outage: {span: 03:51:22-03:52:20, nodes: [n2]}
- Outage: {span: 03:53:12-03:54:19, nodes: [n2]}
- Outage: {span: 03:55:01-03:56:13, nodes: [n2]}
- Answer: {span: 03:55:08, choice: 392}
- Chosen: {span: 03:55:08, receiver: shop-chat, alert: "node_failure n2"}
- HandBack: {span: 03:56:05, kind: WITHDRAW, choice: 431, lasts: 120}
- Outage: {span: 03:57:03-04:21:03, nodes: [n2]}
