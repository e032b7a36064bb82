# Redis leaves a silence after its proxy was acknowledged. It must be covered or stand alone.
seed: 500024
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: test, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 960
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- Silence: {span: 03:37:04-03:55:21, matchers: [{label: node, values: [n3]}]}
- LayerFault: {span: 03:38:38-04:08:42, node: n1, layer: PROXY}
- LayerFault: {span: 03:39:38-04:03:49, node: n3, layer: CACHE}
- Silence: {span: 03:49:07-03:52:43, matchers: [{label: node, values: [n1]}]}
- Answer: {span: 03:52:34, choice: 473}
- Chosen: {span: 03:52:34, receiver: slack, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n4, env=prod, instance=n1:9100, job=node, switch=sw2}"}
