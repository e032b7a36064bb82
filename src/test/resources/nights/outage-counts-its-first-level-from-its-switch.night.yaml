# a call is not due: ops-b-phone gets "escalated nodes_down n1 and others" at 03:13:57 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1423982
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n10, team: db, env: test, place: sw4}
  - {name: n12, team: db, env: prod, place: sw5, appTeam: db}
  - {name: n13, team: db, env: prod, place: sw3}
  - {name: n14, team: shop, env: test, place: sw9}
  - {name: n15, team: db, env: prod, place: sw8}
  - {name: n16, team: web, env: prod, place: sw4}
  - {name: n17, team: shop, env: prod, place: sw7}
  - {name: n18, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:11:00-03:36:00, receivers: [db-chat], steps: [{to: [db-chat], after: 840, every: 840}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:07:40-03:30:44, nodes: [n13, n14]}
- Outage: {span: 03:08:37-03:30:44, nodes: [n8, n10, n1]}
- Silence: {span: 03:12:20-03:53:12, matchers: [{label: instance, values: [n14:9100]}]}
