# an alert escalates while its readings are normal: ops-b-call gets "escalated node_failure n1" at 04:10 (the earlier contact methods of ops-b are not waited for)
seed: 39
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:22:00-04:10:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 1080, every: 660}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- LaterCall: {span: 03:00:00, person: ops-b, after: 480}
- Outage: {span: 03:34:32-04:09:34, nodes: [n1]}
- DeadMethod: {span: 03:44:14-04:16:14, receiver: ops-b-phone}
