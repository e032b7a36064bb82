# a call is not due: db-lead-phone gets "escalated node_failure site1" at 03:21:30 (No acknowledgment after 15 minutes; to db-lead)
seed: 1372334
installation:
  teams: [db, shop, web]
  nodes:
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- DeadMethod: {span: 03:00:00-03:45:00, receiver: manager-phone}
- Outage: {span: 03:08:35-03:42:11, nodes: [site1]}
- Answer: {span: 03:13:19, choice: 816}
- Chosen: {span: 03:13:19, receiver: db-chat, alert: "node_failure site1"}
- HandBack: {span: 03:16:30, kind: PASS_ON, choice: 599, lasts: 360}
