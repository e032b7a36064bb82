# somebody off the route is informed: db-chat gets "resolved haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw2}" at 03:38:15 (back to normal)
seed: 1324602
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: test, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 540
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4, n1]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- LayerFault: {span: 03:18:40-03:38:15, node: n3, layer: PROXY}
- LayerFault: {span: 03:19:41-03:20:30, node: n2, layer: PROBE}
- LayerFault: {span: 03:19:47-03:21:19, node: n1, layer: PROBE}
