# somebody off the route is called: ops-a-phone gets "fired node_failure n13" at 03:34:19 (reminder: still not acknowledged)
seed: 1331897
installation:
  teams: [db, shop]
  nodes:
  - {name: n13, team: shop, env: prod, place: sw7, appTeam: db}
  quorum: []
  rows: []
  windows: []
  handover: 1320
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 360}
- Edit: {span: 03:11:18, rows: [{labels: [{label: team, values: [db]}], hours: 03:07:00-03:49:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:34:00-04:10:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1500}], groupWait: 30, delay: 180, groupBy: "", unless: []}]}
- Outage: {span: 03:12:44-03:38:36, nodes: [n13]}
