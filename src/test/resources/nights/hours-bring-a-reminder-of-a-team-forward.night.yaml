# a call is repeated: web-lead-phone gets "fired nodes_unreachable tocsin" at 03:36 (reminder: still not acknowledged)
seed: 1333255
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: test, place: sw2, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-03:53:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1380, every: 1020}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:13:00-03:38:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 240}, {to: [web-oncall, web-lead], after: 1380, every: 900}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 1980
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 300}
- LateClock: {span: 03:00:00, millis: 224}
- Outage: {span: 03:03:03-03:45:34, nodes: [n2, n3]}
