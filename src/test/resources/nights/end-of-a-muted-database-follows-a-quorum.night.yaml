# somebody off the route is informed: slack gets "resolved postgresql_down n4/pg_up{env=test, instance=n4:9100, job=node, switch=sw5}" at 03:11:52 (back to normal)
seed: 1382584
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n4, team: db, env: test, place: sw5}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4800
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n4]}
- LayerFault: {span: 03:04:43-03:11:52, node: n4, layer: DATABASE}
- LayerFault: {span: 03:06:05-03:11:27, node: n1, layer: PROBE}
- LayerFault: {span: 03:07:24-03:11:35, node: n3, layer: PROBE}
