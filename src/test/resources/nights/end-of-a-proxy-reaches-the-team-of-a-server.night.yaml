# somebody off the route is informed: web-a-phone gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw3}" at 03:37:57 (back to normal)
seed: 1328192
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:40:00-27:36:00, receivers: [web-chat, web-pager, web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, n2]}
- LayerFault: {span: 03:12:29-03:24:38, node: n3, layer: PROXY}
- LayerFault: {span: 03:12:31-03:37:57, node: n4, layer: PROXY}
- Silence: {span: 03:13:10-03:19:02, matchers: [{label: node, values: [n3]}]}
- Outage: {span: 03:17:30-03:24:52, nodes: [n3]}
