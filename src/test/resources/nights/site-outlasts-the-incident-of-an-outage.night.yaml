# The end of an outage's incident must not be the last word about a site that still fails.
seed: 1437857
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw6}
  - {name: n2, team: shop, env: prod, place: sw8}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n4, team: web, env: prod, place: sw1, appTeam: shop}
  - {name: n5, team: shop, env: test, place: sw5}
  - {name: n6, team: db, env: test, place: sw7}
  - {name: n7, team: db, env: test, place: sw1}
  - {name: n8, team: web, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw7}
  - {name: n10, team: db, env: prod, place: sw5}
  - {name: n11, team: shop, env: prod, place: sw7, appTeam: shop}
  - {name: n12, team: db, env: prod, place: sw2}
  - {name: n13, team: db, env: prod, place: sw8}
  - {name: n14, team: shop, env: test, place: sw3}
  - {name: n15, team: shop, env: prod, place: sw3}
  - {name: n16, team: db, env: prod, place: sw4}
  - {name: n17, team: web, env: prod, place: sw2}
  - {name: n18, team: shop, env: test, place: sw4}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:40:00-27:38:00, receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:38:00-03:40:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:40:00-27:38:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1200, every: 780}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:40:00-27:38:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-03:40:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3900
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1, n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:04:44-03:09:03, nodes: [n1], prometheus: true}
- Outage: {span: 03:20:47-03:22:33, nodes: [n16, n5, n8, n1, n4, n11]}
- Firing: {span: 03:21:38-03:30:28, name: AppServerDown, labels: {job: service-8006, severity: warning, team: shop}}
- Outage: {span: 03:23:27-03:25:21, nodes: [n16, n5, n8, n1, n4, n11]}
- Outage: {span: 03:25:22-03:49:37, nodes: [site6, site5, site4, site3, site2, site1]}
- LostExporter: {span: 03:25:47-03:49:20, node: n12}
- LostExporter: {span: 03:25:47-03:49:20, node: n17}
- LostExporter: {span: 03:25:47-03:49:20, node: n3}
- LostExporter: {span: 03:25:47-03:49:20, node: n13}
- LostExporter: {span: 03:25:47-03:49:20, node: n6}
- LostExporter: {span: 03:25:47-03:49:20, node: n2}
- LostExporter: {span: 03:25:47-03:49:20, node: n14}
- Outage: {span: 03:26:54-03:28:02, nodes: [n16, n5, n8, n1, n4, n11]}
- Silence: {span: 03:27:30-03:42:52, matchers: [{label: alertname, values: [postgresql_down]}]}
- LayerFault: {span: 03:27:43-03:57:39, node: n1, layer: DISK}
- LayerFault: {span: 03:27:52-04:05:18, node: n2, layer: PROBE}
- LayerFault: {span: 03:28:09-03:28:51, node: n1, layer: PROBE}
- Outage: {span: 03:29:01-03:30:16, nodes: [n16, n5, n8, n1, n4, n11]}
- LayerFault: {span: 03:29:05-03:51:58, node: n1, layer: DATABASE}
- Press: {span: 03:29:22, silences: true, choice: 376}
- Chosen: {span: 03:29:22, receiver: ops-a-phone, alert: "nodes_down site1 and others"}
- LayerFault: {span: 03:29:44-03:52:17, node: n3, layer: PROBE}
- Outage: {span: 03:30:20-03:49:20, nodes: [n12, n17, n3, n13, n6, n2, n14]}
- LayerFault: {span: 03:30:30-03:31:38, node: n1, layer: PROBE}
- Outage: {span: 03:31:35-03:32:35, nodes: [n16, n5, n8, n1, n4, n11]}
- Firing: {span: 03:31:46-03:59:32, name: AppServerDown, labels: {job: service-8007, severity: warning, team: shop}}
- Restart: {span: 03:32:07}
- LayerFault: {span: 03:32:28-03:33:36, node: n1, layer: PROBE}
- Outage: {span: 03:33:27-03:34:42, nodes: [n16, n5, n8, n1, n4, n11]}
- Restart: {span: 03:34:00}
- LayerFault: {span: 03:35:03-03:36:10, node: n1, layer: PROBE}
- LayerFault: {span: 03:36:57-03:37:52, node: n1, layer: PROBE}
- LayerFault: {span: 03:39:30-03:40:21, node: n1, layer: PROBE}
- LayerFault: {span: 03:41:14-03:55:31, node: n1, layer: PROBE}
