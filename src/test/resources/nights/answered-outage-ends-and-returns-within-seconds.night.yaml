# The response to an outage must not cover its servers when that outage has ended and is back 14 seconds later.
seed: 1434794
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw7}
  - {name: n25, team: db, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw6}
  - {name: n23, team: db, env: prod, place: sw6}
  - {name: n10, team: db, env: prod, place: sw7}
  - {name: n20, team: db, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: n32, team: db, env: prod, place: sw6}
  - {name: n22, team: shop, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw9}
  - {name: n28, team: shop, env: prod, place: sw6}
  - {name: n1, team: db, env: prod, place: sw8}
  - {name: n27, team: shop, env: prod, place: sw6}
  - {name: n15, team: shop, env: prod, place: sw9}
  - {name: n26, team: shop, env: prod, place: sw9}
  - {name: n29, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n24, team: db, env: prod, place: sw5}
  - {name: n3, team: shop, env: prod, place: sw6}
  - {name: n12, team: db, env: prod, place: sw7}
  - {name: n16, team: shop, env: prod, place: sw4}
  - {name: n8, team: db, env: prod, place: sw7}
  - {name: n11, team: db, env: prod, place: sw2}
  - {name: n18, team: db, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw1}
  - {name: n30, team: db, env: prod, place: sw7}
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n17, team: db, env: prod, place: sw8}
  - {name: n5, team: shop, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1380}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1500, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n19, n4]}
- DependsOn: {span: 03:00:00, node: n25, upstream: [n19, unknown]}
- DependsOn: {span: 03:00:00, node: n19, upstream: [n19, n19]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n25]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n25]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n25]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n25]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n25]}
- Outage: {span: 03:16:00-03:17:32, nodes: [n4, n25, n19, n23, n10]}
- LayerFault: {span: 03:16:20-03:41:13, node: n23, layer: PROBE}
- LayerFault: {span: 03:18:03-03:41:03, node: n25, layer: PROXY}
- LayerFault: {span: 03:18:14-03:41:17, node: n4, layer: PROXY}
- LayerFault: {span: 03:18:17-03:41:00, node: n19, layer: PROXY}
- Outage: {span: 03:18:33-03:41:16, nodes: [site5, site4, site3, site2, site1]}
- Outage: {span: 03:18:36-03:20:31, nodes: [n4, n25, n19, n23, n10]}
- Restart: {span: 03:20:29}
- Outage: {span: 03:21:26-03:23:04, nodes: [n4, n25, n19, n23, n10]}
- Press: {span: 03:21:40, choice: 98, late: 110}
- Chosen: {span: 03:21:40, receiver: shop-chat, alert: "nodes_down n10 and others (2)"}
- Press: {span: 03:23:41, silences: true, choice: 721}
- Chosen: {span: 03:23:41, receiver: db-chat, alert: "component_unhealthy n23/site{env=prod, instance=n23:9100, job=node, switch=sw6}"}
- Outage: {span: 03:24:40-03:26:49, nodes: [n4, n25, n19, n23, n10]}
- OutageResponse: {span: 03:25:53, kind: ACKNOWLEDGE, choice: 987}
- Chosen: {span: 03:25:53, receiver: db-chat, alert: "nodes_down n10 and others (3)"}
- OutageResponse: {span: 03:27:38, kind: ACKNOWLEDGE_FOR_A_TEAM, choice: 211}
- Chosen: {span: 03:27:38, receiver: shop-pager, alert: "nodes_down n10 and others (2)"}
- LayerFault: {span: 03:29:23-03:41:21, node: n19, layer: DISK}
- LayerFault: {span: 03:29:24-03:41:26, node: n19, layer: DATABASE}
- Restart: {span: 03:29:48}
- Outage: {span: 04:23:49-04:29:49, nodes: [n4, n25, n19, n23, n10]}
- Outage: {span: 04:24:14-04:29:14, nodes: [n15, n26, n29, n2]}
