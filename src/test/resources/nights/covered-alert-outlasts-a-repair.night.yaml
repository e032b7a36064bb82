# An acknowledged alert stands apart from its flapping server, and pages when it outlasts its likely cause.
seed: 810967
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw5}
  quorum: []
  rows: []
  windows: []
  handover: 2100
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- Outage: {span: 03:08:46-03:32:50, nodes: [n4]}
- Outage: {span: 03:38:46-03:39:46, nodes: [n4]}
- LayerFault: {span: 03:40:07-03:46:29, node: n4, layer: PROXY}
- LayerFault: {span: 03:40:24-03:41:46, node: n1, layer: CACHE}
- Outage: {span: 03:40:42-03:41:40, nodes: [n4]}
- Answer: {span: 03:41:14, choice: 494}
- Chosen: {span: 03:41:14, receiver: pagerduty, alert: "redis_down n1/redis_up{env=prod, instance=n1:9100, job=node, switch=sw1}"}
- Outage: {span: 03:42:29-03:43:23, nodes: [n4]}
- Outage: {span: 03:44:12-03:45:25, nodes: [n4]}
