# somebody off the route is informed: db-chat gets "resolved node_failure site1" at 03:51:29 (back to normal for 30s)
seed: 1302524
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n6, team: web, env: prod, place: sw2}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:45:00-27:43:00, receivers: [db-chat], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- LayerFault: {span: 03:40:14-03:50:54, node: n3, layer: PROXY}
- Answer: {span: 03:43:23, choice: 595, lasts: 240}
- Chosen: {span: 03:43:23, receiver: pagerduty, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw3}"}
- Outage: {span: 03:43:31-03:50:59, nodes: [site1, n3]}
