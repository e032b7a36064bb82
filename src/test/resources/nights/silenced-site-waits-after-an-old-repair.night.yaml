# a response covers what was not shown: n2 has component_unhealthy, and shop-chat does not know from 03:54:59 to 03:55:59
seed: 1330167
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: test, place: sw3}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n10, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- LayerFault: {span: 03:36:09-03:59:50, node: n2, layer: PROBE}
- LayerFault: {span: 03:36:52-03:46:04, node: n1, layer: CACHE}
- Press: {span: 03:42:29, choice: 706, late: 188}
- Chosen: {span: 03:42:29, receiver: shop-chat, alert: "redis_down n1/redis_up{env=prod, instance=n1:9100, job=node, switch=sw3}"}
- Silence: {span: 03:45:05-03:54:59, matchers: [{label: node, values: [n8, n2, n10, n6, n4]}]}
