# a separate fault is hidden: nothing explains node_failure site1, and pagerduty is not told from 03:18:30 to 03:18:35
seed: 1344188
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4380
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- Silence: {span: 03:07:21-03:18:30, matchers: [{label: alertname, values: [node_failure]}]}
- LayerFault: {span: 03:15:52-03:22:47, node: n4, layer: PROXY}
- Outage: {span: 03:16:22-03:33:47, nodes: [site1]}
