# somebody off the route is informed: slack gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n2, env=prod, instance=n4:9100, job=node, switch=sw2}" at 03:53:41 (back to normal)
seed: 1323118
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw2}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-27:36:00, receivers: [web-chat, web-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- Outage: {span: 03:34:29-03:44:29, nodes: [n2]}
- LayerFault: {span: 03:37:56-03:53:41, node: n4, layer: PROXY}
- Outage: {span: 03:38:31-04:03:29, nodes: [site4, site3, site2, site1]}
