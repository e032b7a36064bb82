# a call is repeated: db-chat gets "escalated nodes_unreachable switch sw1" at 03:33:33 (No acknowledgment after 24 minutes; to db-chat)
seed: 1303639
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- Outage: {span: 03:08:58-03:47:50, nodes: [n2, n5]}
- Silence: {span: 03:19:50-03:28:25, matchers: [{label: instance, values: [n5:9100]}]}
