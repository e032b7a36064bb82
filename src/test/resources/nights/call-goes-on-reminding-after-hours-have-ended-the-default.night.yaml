# somebody off the route is called: ops-b-call gets "fired node_failure n4" at 03:39:31 (reminder: still not acknowledged)
seed: 1388195
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw3, appTeam: web}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:37:00-04:01:00, receivers: [db-chat], steps: [{to: [db-chat], after: 720, every: 720}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager, web-oncall], steps: [{to: [web-oncall], after: 540}, {to: [web-lead], after: 1320, every: 1140}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 2460
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 60, every: 240, onlyCritical: true}
- Outage: {span: 03:18:56-03:54:34, nodes: [n4]}
