# a call is not due: db-b-call gets "fired nodes_unreachable tocsin" at 03:47 (reminder: still not acknowledged)
seed: 1378164
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n15, team: web, env: prod, place: sw7}
  - {name: n18, team: db, env: prod, place: sw3, appTeam: web}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:47:00-27:35:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:33:00-09:40:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-call, every: 480, onlyCritical: true}
- Outage: {span: 03:23:01-03:57:49, nodes: [n18, n15]}
