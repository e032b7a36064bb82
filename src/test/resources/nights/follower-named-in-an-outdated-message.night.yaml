# A follower was named only in a message that no longer stands for it.
seed: 413
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: test, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw2}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:14:00-03:58:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 960, every: 660}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:49:00-09:40:00, matchers: [{label: instance, values: [n4:9100]}]}
  handover: 2160
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, n3]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- Silence: {span: 03:16:40-03:20:42, matchers: [{label: node, values: [n6]}]}
- Answer: {span: 03:18:39, choice: 618}
- Outage: {span: 03:19:14-03:20:11, nodes: [n6]}
- LayerFault: {span: 03:20:07-03:45:58, node: n3, layer: PROBE}
- LayerFault: {span: 03:20:13-03:42:25, node: n3, layer: CACHE}
- LayerFault: {span: 03:20:36-03:35:26, node: n2, layer: PROXY}
- LayerFault: {span: 03:20:55-03:35:14, node: n1, layer: PROBE}
- Outage: {span: 03:21:07-03:22:12, nodes: [n6]}
- Outage: {span: 03:21:15-03:35:46, nodes: [site2, site1]}
- LayerFault: {span: 03:21:19-03:35:35, node: n4, layer: DATABASE}
- Relabel: {span: 03:21:29, node: n1, team: web}
- LayerFault: {span: 03:22:49-03:35:21, node: n2, layer: DISK}
- Silence: {span: 03:22:49-03:40:29, matchers: [{label: alertname, values: [redis_down]}]}
- Outage: {span: 03:23:09-03:24:23, nodes: [n6]}
- Answer: {span: 03:23:23, choice: 315}
- Chosen: {span: 03:23:23, receiver: web-chat, alert: "component_unhealthy n1/site{depends_on=n1, env=prod, instance=n1:9100, job=node, switch=sw2}"}
- Takeover: {span: 03:25:07-03:55:40, rota: shop-oncall, person: shop-a}
- Outage: {span: 03:25:31-03:26:23, nodes: [n6]}
- Press: {span: 03:25:50, choice: 120, late: 97}
- Chosen: {span: 03:25:50, receiver: shop-chat, alert: "disk_usage n2/n1,test,n2:9100,node,/srv,sw1"}
- Press: {span: 03:27:01, choice: 389}
- Chosen: {span: 03:27:01, receiver: db-chat, alert: "node_failure site2"}
