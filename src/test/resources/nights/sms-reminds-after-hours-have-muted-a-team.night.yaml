# somebody off the route is called: ops-a/sms gets "fired node_failure n2" at 03:21:58 (reminder: still not acknowledged)
seed: 1371450
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:19:00-03:24:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:42:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 720}], groupWait: 30, delay: 120, groupBy: "", unless: [], zone: America/St_Johns}
  windows: []
  handover: 4440
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a/sms, every: 240}
- Outage: {span: 03:12:23-03:30:25, nodes: [n2]}
