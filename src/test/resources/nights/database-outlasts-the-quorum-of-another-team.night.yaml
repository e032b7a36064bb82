# somebody off the route is informed: shop-a-phone gets "resolved postgresql_down n1/pg_up{env=prod, instance=n1:9100, job=node, switch=sw2}" at 03:39:10 (back to normal)
seed: 1378042
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2040
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- LayerFault: {span: 03:22:50-03:39:10, node: n1, layer: DATABASE}
- LayerFault: {span: 03:23:08-03:27:37, node: n3, layer: PROBE}
- LayerFault: {span: 03:23:33-03:27:45, node: n2, layer: PROBE}
