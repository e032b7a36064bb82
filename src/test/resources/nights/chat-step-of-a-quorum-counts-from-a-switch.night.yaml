# a call is not due: db-chat gets "escalated quorum_lost default" at 03:17:09 (No acknowledgment after 8 minutes; to db-chat)
seed: 1376058
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: test, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1, appTeam: db}
  - {name: n4, team: shop, env: test, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- Outage: {span: 03:08:34-03:12:40, nodes: [n3, n4]}
- LayerFault: {span: 03:10:05-03:26:26, node: n3, layer: PROBE}
- LayerFault: {span: 03:11:38-03:26:42, node: n2, layer: PROBE}
