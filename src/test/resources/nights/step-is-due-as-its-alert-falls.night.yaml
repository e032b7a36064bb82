# a call is not due: db-chat gets "escalated node_silent n4" at 03:23:16 (No acknowledgment after 3 minutes; to db-oncall (db-a))
seed: 1394038
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1620
events:
- LateClock: {span: 03:00:00, millis: 410}
- LostExporter: {span: 03:13:41-03:43:16, node: n4}
- Answer: {span: 03:20:16, choice: 575}
- HandBack: {span: 03:20:16, kind: WITHDRAW, choice: 740}
- Chosen: {span: 03:20:16, receiver: db-chat, alert: "node_silent n4"}
- Outage: {span: 03:23:16-03:43:16, nodes: [n4]}
