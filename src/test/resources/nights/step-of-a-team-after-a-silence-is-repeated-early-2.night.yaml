# a call is repeated: db-chat gets "escalated nodes_unreachable switch sw2" at 03:37:47 (No acknowledgment after 14 minutes; to db-chat)
seed: 1344163
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:15:00-03:56:00, receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:23:12-03:48:10, nodes: [n1, n6]}
- Silence: {span: 03:25:56-03:37:30, matchers: [{label: instance, values: [n6:9100]}]}
