# A server dies again, and follows the site that depends on it. The site takes the step for the server's consequence too.
seed: 1325192
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: test, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2340
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- Outage: {span: 03:12:03-03:29:55, nodes: [n1]}
- Outage: {span: 03:12:03-03:16:08, nodes: [n4]}
- LayerFault: {span: 03:23:29-03:37:31, node: n1, layer: PROBE}
- Outage: {span: 03:29:53-03:38:17, nodes: [n4], prometheus: true}
