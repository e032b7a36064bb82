# somebody off the route is called: manager-phone gets "fired node_failure n2" at 03:42:11 (reminder: still not acknowledged)
seed: 1201135
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:38:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}], groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 540}
- Outage: {span: 03:08:36-03:45:07, nodes: [n2]}
