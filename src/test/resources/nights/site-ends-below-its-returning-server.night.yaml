# A site and its acknowledged database are held back by their server. The end of the site must say that the database still fails.
seed: 901147
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: test, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n6, team: web, env: prod, place: sw2}
  - {name: n7, team: web, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3300, every: 3300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 240}, {to: [web-oncall, web-lead], after: 1140, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n5]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n5]}
- DependsOn: {span: 03:00:00, node: n5, upstream: [n2, n5]}
- DependsOn: {span: 03:00:00, node: n6, upstream: [n7]}
- DependsOn: {span: 03:00:00, node: n7, upstream: [n5]}
- LayerFault: {span: 03:07:47-03:24:04, node: n2, layer: PROXY}
- LayerFault: {span: 03:07:53-03:21:52, node: n6, layer: PROBE}
- LayerFault: {span: 03:08:08-03:21:55, node: n5, layer: DISK}
- LayerFault: {span: 03:08:18-03:25:56, node: n7, layer: PROBE}
- LayerFault: {span: 03:08:44-03:36:08, node: n6, layer: DATABASE}
- LayerFault: {span: 03:09:02-03:21:52, node: n1, layer: PROXY}
- Silence: {span: 03:09:02-03:12:57, matchers: [{label: node, values: [n7]}]}
- Answer: {span: 03:11:16, choice: 253}
- Chosen: {span: 03:11:16, receiver: web-pager, alert: "component_unhealthy n6/site{depends_on=n7, env=prod, instance=n6:9100, job=node, switch=sw2}"}
- Restart: {span: 03:12:15}
- Outage: {span: 03:13:19-03:22:23, nodes: [n2, n5, n6, n7]}
- Answer: {span: 03:13:31, choice: 478}
- Chosen: {span: 03:13:31, receiver: web-chat, alert: "component_unhealthy n7/site{depends_on=n5, env=prod, instance=n7:9100, job=node, switch=sw2}"}
- LayerFault: {span: 03:15:39-03:27:21, node: n3, layer: PROXY}
- LayerFault: {span: 03:18:07-03:21:45, node: n4, layer: PROXY}
- LayerFault: {span: 03:18:38-03:25:30, node: n2, layer: PROBE}
- Silence: {span: 03:27:25-04:10:48, matchers: [{label: node, values: [n2, n5, n6, n7]}]}
- Outage: {span: 03:27:55-04:09:31, nodes: [n2, n5, n6, n7]}
- Firing: {span: 03:29:47-04:16:31, name: HighErrorRate, node: n6, labels: {instance: n6:8003, job: service-8003, severity: critical, team: web}}
- Answer: {span: 03:38:21, choice: 1, lasts: 540}
- Firing: {span: 03:48:38-03:53:01, name: AppServerDown, node: n5, labels: {instance: n5:8000, job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:59:08, choice: 3}
