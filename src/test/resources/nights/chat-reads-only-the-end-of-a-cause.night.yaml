# A cause has reused a message, and ends while hours send its consequence elsewhere. The chat must not read that all is over.
seed: 812182
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:45:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 1020, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:19:00-03:35:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 960, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- Outage: {span: 03:15:24-03:18:36, nodes: [n3], prometheus: true}
- LayerFault: {span: 03:16:15-03:33:42, node: n2, layer: DATABASE}
- LayerFault: {span: 03:16:47-03:41:35, node: n1, layer: DATABASE}
- Outage: {span: 03:17:05-03:18:48, nodes: [site6, site5, site4, site3, site2, site1, n1, n2]}
- LayerFault: {span: 03:17:22-03:34:00, node: n4, layer: PROXY}
- LayerFault: {span: 03:17:42-03:18:41, node: n2, layer: PROXY}
- LayerFault: {span: 03:20:02-03:20:58, node: n2, layer: PROXY}
- Answer: {span: 03:20:36, choice: 705}
- Chosen: {span: 03:20:36, receiver: pagerduty, alert: "postgresql_down n2/pg_up{depends_on=n4, env=prod, instance=n2:9100, job=node, switch=sw2}"}
- Press: {span: 03:21:19, choice: 139}
- Chosen: {span: 03:21:19, receiver: web-chat, alert: "postgresql_down n1/pg_up{env=prod, instance=n1:9100, job=node, switch=sw3}"}
- Press: {span: 03:21:49, choice: 151}
- Chosen: {span: 03:21:49, receiver: shop-chat, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- LayerFault: {span: 03:22:16-03:34:00, node: n2, layer: PROXY}
- Firing: {span: 03:30:12-04:06:12, name: AppServerDown, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
