# a silenced incident pages: pagerduty gets "routed nodes_unreachable tocsin" at 03:32:30, and no acknowledgement from 03:34:16 to 03:34:16
seed: 1351222
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 2220
events:
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- Outage: {span: 03:30:21-03:32:31, nodes: [n5]}
- LayerFault: {span: 03:31:16-03:36:43, node: n2, layer: DISK}
- Outage: {span: 03:31:25-03:36:47, nodes: [site2, site1]}
- Answer: {span: 03:34:14, choice: 234}
- Chosen: {span: 03:34:14, receiver: slack, alert: "node_failure site2"}
- Silence: {span: 03:34:16-03:46:36, matchers: [{label: node, values: [n2]}]}
