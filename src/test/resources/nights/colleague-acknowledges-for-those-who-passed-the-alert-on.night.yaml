# The own route passes a cause to somebody of an affected team, who then acknowledges for everybody.
seed: 1701
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1, appTeam: db}
  - {name: n5, team: shop, env: prod, place: sw2, appTeam: shop}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 1380, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}, {to: [oncall, manager], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- Takeover: {span: 03:09:35-03:26:48, rota: shop-oncall, person: shop-b}
- Firing: {span: 03:15:24-03:16:39, name: CrashLoop, labels: {job: service-8001, severity: critical, team: shop}}
- Silence: {span: 03:16:20-03:44:46, matchers: [{label: node, values: [n4, n1]}]}
- Firing: {span: 03:17:41-03:18:35, name: CrashLoop, labels: {job: service-8001, severity: critical, team: shop}}
- Relabel: {span: 03:18:08, node: n6, team: shop}
- Outage: {span: 03:18:48-03:48:54, nodes: [n1, n2, n4, n7]}
- Firing: {span: 03:19:32-03:20:27, name: CrashLoop, labels: {job: service-8001, severity: critical, team: shop}}
- Answer: {span: 03:20:13, choice: 288}
- Chosen: {span: 03:20:13, receiver: noc, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:20:52, choice: 607}
- Firing: {span: 03:21:14-03:22:25, name: CrashLoop, labels: {job: service-8001, severity: critical, team: shop}}
- HandBack: {span: 03:22:55, kind: WITHDRAW, choice: 270, lasts: 180}
- HandBack: {span: 03:23:50, kind: CHANGE_DURATION, choice: 669, lasts: 240}
- Answer: {span: 03:24:41, choice: 709}
- Chosen: {span: 03:24:41, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:27:25, kind: WITHDRAW, choice: 961}
- Answer: {span: 03:27:51, choice: 267}
- Chosen: {span: 03:27:51, receiver: noc, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:28:14, kind: PASS_ON, choice: 173, lasts: 180}
- Answer: {span: 03:28:23, choice: 198}
- Chosen: {span: 03:28:23, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:28:56, kind: CHANGE_DURATION, choice: 765, lasts: 360}
- Answer: {span: 03:29:16, choice: 10}
- Chosen: {span: 03:29:16, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:30:12, kind: PASS_ON, choice: 324, lasts: 240}
- HandBack: {span: 03:31:04, kind: WITHDRAW, choice: 375, lasts: 180}
- HandBack: {span: 03:33:36, kind: PASS_ON, choice: 268, lasts: 180}
- HandBack: {span: 03:36:26, kind: WITHDRAW, choice: 363, lasts: 240}
- Firing: {span: 03:40:56-04:06:25, name: HighErrorRate, node: n4, labels: {instance: n4:8005, job: service-8005, severity: critical, team: shop}}
- Silence: {span: 03:49:26-03:52:32, matchers: [{label: node, values: [n4]}]}
