# a call is repeated: db-chat gets "escalated nodes_unreachable switch sw1" at 04:01:27 (No acknowledgment after 30 minutes; to db-chat)
seed: 930689
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:22:00-04:07:00, receivers: [db-chat], steps: [{to: [db-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- Outage: {span: 03:30:52-04:07:45, nodes: [n2, n3]}
- Silence: {span: 03:42:39-03:46:57, matchers: [{label: node, values: [n3, n6]}]}
