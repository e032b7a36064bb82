# a route is not told: n3 is dead, and web-chat does not know from 03:40:49 to 03:42:19
seed: 1356447
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw9}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n16, team: web, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n19, team: db, env: test, place: sw2}
  - {name: n20, team: db, env: prod, place: sw7, appTeam: db}
  - {name: n21, team: shop, env: prod, place: sw4}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:21:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1200
events:
- Outage: {span: 03:33:43-03:46:50, nodes: [n2, n18, n7, n19, n4]}
- Outage: {span: 03:38:43-03:50:43, nodes: [n16]}
- Outage: {span: 03:40:14-03:54:06, nodes: [n3]}
