# somebody off the route is informed: slack gets "resolved postgresql_down n3/pg_up{env=prod, instance=n3:9100, job=node, switch=sw1}" at 03:41:58 (back to normal)
seed: 1340488
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- LayerFault: {span: 03:34:48-03:41:58, node: n3, layer: DATABASE}
- LayerFault: {span: 03:35:52-03:36:54, node: n1, layer: PROBE}
- LayerFault: {span: 03:36:14-03:49:46, node: n2, layer: PROBE}
