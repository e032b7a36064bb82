# somebody off the route is informed: shop-chat gets "resolved redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw8}" at 04:18:18 (back to normal)
seed: 1395322
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1020
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4, n3]}
- LayerFault: {span: 03:49:51-04:18:18, node: n4, layer: CACHE}
- LayerFault: {span: 03:50:14-04:11:47, node: n3, layer: PROXY}
- Outage: {span: 03:52:22-04:12:22, nodes: [n3]}
- Silence: {span: 03:52:32-03:59:45, matchers: [{label: alertname, values: [haproxy_backend_down]}]}
