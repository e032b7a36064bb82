# somebody off the route is informed: noc gets "resolved postgresql_down n4/pg_up{env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:39 (back to normal)
seed: 1408962
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2340, every: 2340}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- LayerFault: {span: 03:14:08-03:39:00, node: n4, layer: DATABASE}
- LayerFault: {span: 03:14:27-03:35:15, node: n1, layer: PROBE}
- LayerFault: {span: 03:15:24-03:45:51, node: n2, layer: PROBE}
