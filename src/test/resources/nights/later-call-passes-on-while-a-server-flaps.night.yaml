# an alert escalates while its readings are normal: db-b-phone gets "escalated node_failure n3" at 03:29:43 (db-b is on call now, in place of db-a)
seed: 1410038
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:21:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 780, every: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1260}], groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 540}
- Outage: {span: 03:13:12-03:14:09, nodes: [n3]}
- Outage: {span: 03:17:38-03:18:28, nodes: [n3]}
- Outage: {span: 03:19:20-03:20:10, nodes: [n3]}
- Outage: {span: 03:20:54-03:21:51, nodes: [n3]}
