# a response covers what was not shown: n1 is dead, and pagerduty does not know from 03:26:05 to 03:27:35
seed: 1120490
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:44:00, receivers: [web-chat, web-oncall], steps: [{to: [web-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: [], zone: Asia/Kathmandu}
  windows: []
  handover: 5040
events:
- Outage: {span: 03:11:30-03:29:11, nodes: [n1]}
- Firing: {span: 03:16:09-03:29:41, name: QueueStuck, node: n1, labels: {instance: n1:8036, job: service-8036, severity: critical, team: web}}
- Answer: {span: 03:16:20, choice: 578}
- Chosen: {span: 03:16:20, receiver: web-a-phone, alert: "node_failure n1"}
- HandBack: {span: 03:26:05, kind: PASS_ON, choice: 495, lasts: 120}
