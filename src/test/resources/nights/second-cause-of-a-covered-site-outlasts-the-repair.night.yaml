# a response covers what was not shown: n2 has component_unhealthy, and slack does not know from 03:50:42 to 03:52:12
seed: 1385224
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: test, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4140
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1, n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3, n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- Outage: {span: 03:47:28-03:48:24, nodes: [n3]}
- Outage: {span: 03:47:28-03:49:13, nodes: [site1]}
- Firing: {span: 03:47:54-04:13:14, name: AppServerDown, node: n3, labels: {instance: n3:8006, job: service-8006, severity: critical, team: shop}}
- LayerFault: {span: 03:47:54-03:49:32, node: n4, layer: PROBE}
- Silence: {span: 03:48:16-03:57:40, matchers: [{label: node, values: [n3]}]}
- LayerFault: {span: 03:48:27-04:10:27, node: n2, layer: PROBE}
- Answer: {span: 03:48:27, choice: 445}
- Chosen: {span: 03:48:27, receiver: slack, alert: "node_failure n3"}
