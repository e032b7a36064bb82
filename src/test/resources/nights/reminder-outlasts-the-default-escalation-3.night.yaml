# somebody off the route is called: manager-call gets "fired node_failure n7" at 03:46 (reminder: still not acknowledged)
seed: 1210675
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: web, env: prod, place: sw3, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:17:00-03:42:00, receivers: [db-chat, db-oncall], groupWait: 30, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 120, every: 360, onlyCritical: true}
- Outage: {span: 03:12:19-03:47:05, nodes: [n7]}
