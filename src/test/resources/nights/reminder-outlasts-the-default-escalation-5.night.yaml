# somebody off the route is called: ops-a-phone gets "fired node_failure n7" at 03:23:23 (reminder: still not acknowledged)
seed: 1337237
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: shop, env: prod, place: sw3, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:23:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 600}
- Outage: {span: 03:07:48-03:49:30, nodes: [n7]}
