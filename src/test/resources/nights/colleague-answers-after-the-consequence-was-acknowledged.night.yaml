# a response covers what was not shown: n3 is dead, and noc does not know from 03:25:10 to 03:26:40
seed: 1372173
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:13:00-13:13:00, receivers: [noc], steps: [{to: [noc], after: 2220, every: 2220}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3540
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:05:10-03:06:50, nodes: [n3]}
- Outage: {span: 03:07:40-03:09:20, nodes: [n3]}
- Firing: {span: 03:09:54-03:45:50, name: LoginFails, node: n3, labels: {instance: n3:9022, job: service-9022, severity: critical, team: web}}
- Outage: {span: 03:10:10-03:11:50, nodes: [n3]}
- Outage: {span: 03:12:40-03:14:20, nodes: [n3]}
- Answer: {span: 03:13:56, choice: 418}
- Chosen: {span: 03:13:56, receiver: pagerduty, alert: "node_failure n3"}
- Outage: {span: 03:15:10-03:16:50, nodes: [n3]}
- Backlog: {span: 03:15:54-03:20:12, node: n3}
- Answer: {span: 03:15:59, choice: 870}
- Chosen: {span: 03:15:59, receiver: pagerduty, alert: "LoginFails n3{team=web}"}
- HandBack: {span: 03:16:52, kind: PASS_ON, choice: 958, lasts: 300}
- Outage: {span: 03:17:40-03:19:20, nodes: [n3]}
- Outage: {span: 03:20:10-03:21:50, nodes: [n3]}
- Answer: {span: 03:20:39, choice: 628}
- Chosen: {span: 03:20:39, receiver: ops-b-phone, alert: "node_failure n3"}
- Outage: {span: 03:25:10-03:26:50, nodes: [n3]}
