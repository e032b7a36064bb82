# a call is repeated: db-chat gets "escalated nodes_down n10 and others" at 04:07 (No acknowledgment after 8 minutes; to db-chat)
seed: 1330137
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n7, team: web, env: prod, place: sw3}
  - {name: n10, team: web, env: prod, place: sw3}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw6}
  - {name: n16, team: web, env: prod, place: sw6}
  - {name: n17, team: web, env: prod, place: sw3}
  - {name: n18, team: web, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-09:40:00, receivers: [db-chat], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:38:15-03:58:15, nodes: [n14]}
- Outage: {span: 03:45:52-04:09:41, nodes: [n15, n18, n2, n7, n10, n3]}
