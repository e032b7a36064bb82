# somebody off the route is informed: slack gets "resolved haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=test, instance=n3:9100, job=node, switch=sw2}" at 03:47:03 (back to normal)
seed: 1211624
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: test, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- LayerFault: {span: 03:24:03-03:25:28, node: n2, layer: PROBE}
- LayerFault: {span: 03:24:19-03:47:03, node: n3, layer: PROXY}
- LayerFault: {span: 03:24:27-03:25:28, node: n3, layer: PROBE}
