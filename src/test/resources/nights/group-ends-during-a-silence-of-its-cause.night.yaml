# The acknowledgement of a site covers its likely cause. The site recovers while that cause is silenced, and nobody is told that the cause still fails after the silence.
seed: 814204
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- LayerFault: {span: 03:21:04-03:36:14, node: n4, layer: CACHE}
- Outage: {span: 03:21:08-03:30:19, nodes: [site1]}
- Silence: {span: 03:21:18-03:24:36, matchers: [{label: node, values: [n4]}]}
- Answer: {span: 03:22:25, choice: 661}
- Chosen: {span: 03:22:25, receiver: db-chat, alert: "node_failure site1"}
- Silence: {span: 03:30:11-03:34:13, matchers: [{label: node, values: [n5, n4]}]}
