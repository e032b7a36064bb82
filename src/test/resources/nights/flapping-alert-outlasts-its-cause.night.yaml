# An alert that flaps outlasts its cause.
seed: 7383
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: test, place: sw2}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- RuleException: {span: 03:00:00, type: backlog, limitMib: 4}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:11:23-03:13:30, node: n7}
- Outage: {span: 03:12:16-03:43:46, nodes: [n1, n3, n4, n6], prometheus: true}
- Answer: {span: 03:13:41, choice: 420}
- Chosen: {span: 03:13:41, receiver: pagerduty, alert: "nodes_unreachable switch sw2"}
- Backlog: {span: 03:14:48-03:16:59, node: n7}
- Firing: {span: 03:15:48-03:35:27, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: db}}
- Answer: {span: 03:16:02, choice: 546}
- Chosen: {span: 03:16:02, receiver: db-a-phone, alert: "HighErrorRate default{team=db}"}
- Firing: {span: 03:17:21-03:47:07, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: warning, team: db}}
- Firing: {span: 03:18:00-03:50:46, name: HighErrorRate, node: n3, labels: {instance: n3:8003, job: service-8003, severity: critical, team: shop}}
- Backlog: {span: 03:18:16-03:20:36, node: n7}
- Backlog: {span: 03:21:54-03:24:12, node: n7}
- Backlog: {span: 03:25:19-03:27:29, node: n7}
- Outage: {span: 03:25:43-03:29:09, nodes: [n2, n5, n7]}
- Answer: {span: 03:26:34, choice: 356}
- Chosen: {span: 03:26:34, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:26:58, choice: 649}
- Chosen: {span: 03:26:58, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:27:00, choice: 214}
- Chosen: {span: 03:27:00, receiver: slack, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:27:21, choice: 815}
- Answer: {span: 03:27:21, choice: 11}
- Chosen: {span: 03:27:21, receiver: slack, alert: "backlog n7/backlog_bytes{env=prod, instance=n7:9100, job=node, switch=sw1}"}
- Chosen: {span: 03:27:21, receiver: db-chat, alert: "HighErrorRate n2{team=db}"}
- HandBack: {span: 03:27:33, kind: CHANGE_DURATION, choice: 862}
- Backlog: {span: 03:28:43-03:40:43, node: n7}
- Takeover: {span: 03:29:47-03:32:03, rota: db-oncall, person: db-a}
- HandBack: {span: 03:35:38, kind: CHANGE_DURATION, choice: 463, lasts: 420}
- HandBack: {span: 03:37:51, kind: WITHDRAW, choice: 425, lasts: 180}
- Restart: {span: 03:45:55}
- Outage: {span: 04:29:09-04:32:35, nodes: [n2, n5, n7]}
- Answer: {span: 04:29:40, choice: 378}
- Chosen: {span: 04:29:40, receiver: pagerduty, alert: "nodes_unreachable switch sw1"}
- Answer: {span: 04:30:45, choice: 733}
