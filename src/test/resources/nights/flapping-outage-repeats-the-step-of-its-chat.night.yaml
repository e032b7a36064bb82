# a call is repeated: db-chat gets "escalated nodes_down n13 and others" at 03:33:32 (No acknowledgment after 27 minutes; to db-chat)
seed: 1381234
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw6}
  - {name: n5, team: shop, env: prod, place: sw8}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw7}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw9}
  - {name: n11, team: shop, env: prod, place: sw8}
  - {name: n12, team: shop, env: prod, place: sw8, appTeam: db}
  - {name: n13, team: shop, env: prod, place: sw8}
  - {name: n14, team: db, env: prod, place: sw7}
  - {name: n15, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 540, every: 540}], continues: true, groupBy: "", unless: []}
  windows: []
  handover: 480
events:
- Outage: {span: 03:06:22-03:07:52, nodes: [n9, n13, n14, n6, n8, n3]}
- Outage: {span: 03:09:35-03:11:03, nodes: [n9, n13, n14, n6, n8, n3]}
- Outage: {span: 03:12:34-03:14:27, nodes: [n9, n13, n14, n6, n8, n3]}
- Outage: {span: 03:18:33-03:36:11, nodes: [n9, n13, n14, n6, n8, n3]}
