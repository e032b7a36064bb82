# a call is not due: db-a-phone gets "escalated node_failure n4" at 03:20:12 (db-a is on call now, in place of ops-a)
seed: 1433495
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 180, onlyCritical: true}
- Outage: {span: 03:02:11-03:34:33, nodes: [n4]}
- Takeover: {span: 03:13:03-03:20:03, rota: db-oncall, person: ops-a}
- Answer: {span: 03:14:12, choice: 25, lasts: 180}
- Chosen: {span: 03:14:12, receiver: db-chat, alert: "node_failure n4"}
