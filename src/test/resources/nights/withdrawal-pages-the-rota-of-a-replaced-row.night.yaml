# a call is not due: db-b-phone gets "ack_expired node_failure n5" at 03:44:03 (acknowledgement withdrawn by db-b)
seed: 1406383
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:43:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 1200, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:30:06-03:32:06, nodes: [n5]}
- Outage: {span: 03:42:11-03:44:12, nodes: [n5]}
- Answer: {span: 03:43:04, choice: 999}
- Chosen: {span: 03:43:04, receiver: db-b-phone, alert: "node_failure n5"}
- HandBack: {span: 03:44:03, kind: WITHDRAW, choice: 87}
