# somebody off the route is informed: ops-a-call gets "resolved component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw5}" at 03:40:44 (back to normal for 15s)
seed: 1332584
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n23, team: web, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: prod, place: sw3}
  - {name: n31, team: shop, env: prod, place: sw4}
  - {name: n25, team: shop, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: n22, team: shop, env: prod, place: sw6}
  - {name: n6, team: shop, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n17, team: db, env: prod, place: sw4}
  - {name: n11, team: web, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw6}
  - {name: n14, team: web, env: prod, place: sw5}
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n29, team: db, env: prod, place: sw6}
  - {name: n24, team: db, env: prod, place: sw5}
  - {name: n5, team: web, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw4}
  - {name: n2, team: db, env: prod, place: sw5}
  - {name: n32, team: web, env: prod, place: sw2}
  - {name: n16, team: web, env: prod, place: sw6}
  - {name: n18, team: shop, env: test, place: sw2}
  - {name: n26, team: db, env: prod, place: sw5}
  - {name: n7, team: db, env: prod, place: sw3}
  - {name: n28, team: shop, env: prod, place: sw3}
  - {name: n9, team: web, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw5}
  - {name: n27, team: web, env: prod, place: sw5}
  - {name: n21, team: db, env: prod, place: sw4}
  - {name: n30, team: shop, env: prod, place: sw4}
  - {name: n13, team: shop, env: prod, place: sw5}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:17:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:27:00, receivers: [web-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- DependsOn: {span: 03:00:00, node: n31, upstream: [n3, n23]}
- LaterCall: {span: 03:00:00, person: web-lead, after: 660}
- LaterCall: {span: 03:00:00, person: ops-a, after: 660}
- DeadMethod: {span: 03:00:00-04:16:00, receiver: ops-a-phone}
- DeadMethod: {span: 03:00:00-03:34:00, receiver: ops-a-call}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n31]}
- Outage: {span: 03:15:00-03:16:50, nodes: [n23, n3, n8, n31, n25]}
- LayerFault: {span: 03:16:58-03:40:28, node: n31, layer: DATABASE}
- LayerFault: {span: 03:17:01-03:17:45, node: n31, layer: PROBE}
- LayerFault: {span: 03:17:04-03:40:22, node: n3, layer: PROXY}
- Silence: {span: 03:17:19-03:26:31, matchers: [{label: alertname, values: [haproxy_backend_down]}]}
- Outage: {span: 03:18:23-03:19:38, nodes: [n23, n3, n8, n31, n25]}
- Press: {span: 03:18:30, choice: 833, late: 59}
- LayerFault: {span: 03:18:44-03:20:05, node: n31, layer: PROBE}
- DeadMethod: {span: 03:19:16-03:56:16, receiver: ops-b-phone}
- Outage: {span: 03:19:57-03:21:30, nodes: [site6, site5, site4, site3, site2, site1]}
- Outage: {span: 03:21:04-03:22:36, nodes: [n23, n3, n8, n31, n25]}
- LayerFault: {span: 03:21:42-03:22:27, node: n31, layer: PROBE}
- DeadMethod: {span: 03:21:52-04:10:52, receiver: web-lead-phone}
- DeadMethod: {span: 03:21:52-04:45:52, receiver: web-lead-call}
- Outage: {span: 03:23:47-03:25:38, nodes: [n23, n3, n8, n31, n25]}
- LayerFault: {span: 03:23:52-03:25:03, node: n31, layer: PROBE}
- LayerFault: {span: 03:25:04-03:40:16, node: n8, layer: DISK}
- Restart: {span: 03:25:41}
- Outage: {span: 03:26:04-03:38:04, nodes: [n6, n19, n17, n11, n10, n14, n1]}
- LayerFault: {span: 03:26:24-03:27:39, node: n31, layer: PROBE}
- LayerFault: {span: 03:26:54-03:40:29, node: n3, layer: PROBE}
- Outage: {span: 03:27:05-03:30:05, nodes: [n23]}
- Outage: {span: 03:27:10-03:32:10, nodes: [n29, n24]}
- LayerFault: {span: 03:28:57-03:40:29, node: n31, layer: PROBE}
