# a call is not due: ops-a-phone gets "escalated nodes_down n1 and others" at 03:10:55 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1364785
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n32, team: web, env: prod, place: sw10}
  - {name: n23, team: web, env: prod, place: sw6}
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n10, team: web, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw7}
  - {name: n22, team: shop, env: prod, place: sw12}
  - {name: n26, team: db, env: prod, place: sw5}
  - {name: n5, team: db, env: prod, place: sw12}
  - {name: n11, team: shop, env: prod, place: sw8}
  - {name: n18, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:12:00-27:09:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:09:00-03:12:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- Outage: {span: 03:05:35-03:15:35, nodes: [n23, n1, n10, n21]}
- Outage: {span: 03:05:47-03:09:47, nodes: [n32]}
