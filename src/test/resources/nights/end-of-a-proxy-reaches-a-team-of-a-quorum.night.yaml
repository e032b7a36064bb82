# somebody off the route is informed: shop-chat gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:32:38 (back to normal)
seed: 1300597
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: web, env: prod, place: sw4}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n9, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:17:00-27:15:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1020, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2940
events:
- LayerFault: {span: 03:21:11-03:32:38, node: n4, layer: PROXY}
- Outage: {span: 03:25:19-03:27:03, nodes: [n2, n9, n1, n4]}
