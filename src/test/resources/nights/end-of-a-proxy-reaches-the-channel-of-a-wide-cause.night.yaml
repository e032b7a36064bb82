# somebody off the route is informed: slack gets "resolved haproxy_backend_down n2/haproxy_backend_up{backend=shop, depends_on=n4, env=prod, instance=n2:9100, job=node, switch=sw3}" at 03:59:17 (back to normal)
seed: 1350108
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3480
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- Outage: {span: 03:38:11-03:52:47, nodes: [n4]}
- Outage: {span: 03:41:16-04:14:10, nodes: [site4, site3, site2, site1]}
- LayerFault: {span: 03:43:07-03:59:17, node: n2, layer: PROXY}
