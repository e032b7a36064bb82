# a call is repeated: web-a-phone gets "escalated nodes_unreachable tocsin" at 03:25:29 (No acknowledgment after 8 minutes; to web-oncall (web-a))
seed: 1392947
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1, appTeam: web}
  - {name: n10, team: shop, env: test, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:27:00-27:25:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1200, every: 1080}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:46:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- DeadMethod: {span: 03:00:00-04:07:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:14:00, receiver: db-b-phone}
- Outage: {span: 03:16:54-03:52:43, nodes: [n10, n3]}
