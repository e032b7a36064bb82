# The end of a switch says what is not back yet, but is not sent, as a cause has reused its message. Nobody awaits that other end.
seed: 37
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: web, env: test, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 1320, every: 960}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:33:00, receivers: [web-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1200, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3, n5]}
- LayerFault: {span: 03:12:19-03:34:33, node: n4, layer: PROXY}
- LayerFault: {span: 03:13:08-03:49:06, node: n2, layer: PROXY}
- LayerFault: {span: 03:13:09-03:34:35, node: n1, layer: PROBE}
- LayerFault: {span: 03:13:12-03:34:29, node: n4, layer: DISK}
- LayerFault: {span: 03:13:20-03:34:36, node: n2, layer: DATABASE}
- LayerFault: {span: 03:13:20-03:46:18, node: n3, layer: CACHE}
- Answer: {span: 03:14:49, choice: 254, lasts: 240}
- Chosen: {span: 03:14:49, receiver: db-chat, alert: "redis_down n3/redis_up{env=prod, instance=n3:9100, job=node, switch=sw1}"}
- Outage: {span: 03:34:10-03:37:39, nodes: [n1, n2, n5]}
- Answer: {span: 03:34:27, choice: 806}
- Answer: {span: 03:34:27, choice: 947, lasts: 420}
- Answer: {span: 03:34:27, choice: 121}
- Relabel: {span: 03:34:27, node: n2, team: shop}
- Chosen: {span: 03:34:27, receiver: db-chat, alert: "redis_down n3/redis_up{env=prod, instance=n3:9100, job=node, switch=sw1}"}
- Chosen: {span: 03:34:27, receiver: shop-chat, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw1}"}
- Chosen: {span: 03:34:27, receiver: shop-chat, alert: "component_unhealthy n1/site{depends_on=n3, env=prod, instance=n1:9100, job=node, switch=sw3}"}
- Firing: {span: 03:38:02-03:44:39, name: AppServerDown, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: shop}}
