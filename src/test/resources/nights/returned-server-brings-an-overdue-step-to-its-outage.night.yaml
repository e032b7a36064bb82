# a call is repeated: db-chat gets "escalated nodes_down n10 and others" at 03:37:35 (No acknowledgment after 20 minutes; to db-chat)
seed: 1372925
installation:
  teams: [db, shop]
  nodes:
  - {name: n20, team: db, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n27, team: shop, env: prod, place: sw3}
  - {name: n24, team: db, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw1}
  - {name: n29, team: db, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw5}
  - {name: n21, team: db, env: prod, place: sw3}
  - {name: n30, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- Outage: {span: 03:17:00-03:30:00, nodes: [n10]}
- Outage: {span: 03:32:36-03:42:36, nodes: [n24, n19, n29, n18]}
- Outage: {span: 03:32:47-03:36:47, nodes: [n10]}
