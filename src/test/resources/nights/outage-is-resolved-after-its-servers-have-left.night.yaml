# The servers of an outage that flaps have gone to other alerts. Somebody resolves it, and their losses go on paging.
seed: 900438
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw14}
  - {name: n30, team: db, env: prod, place: sw13}
  - {name: n13, team: db, env: prod, place: sw8}
  - {name: n31, team: shop, env: prod, place: sw10}
  - {name: n28, team: db, env: prod, place: sw8}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n32, team: shop, env: prod, place: sw13}
  - {name: n21, team: db, env: prod, place: sw11}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw5}
  - {name: n7, team: db, env: prod, place: sw9}
  - {name: n18, team: shop, env: prod, place: sw13}
  - {name: n27, team: shop, env: prod, place: sw1}
  - {name: n22, team: db, env: prod, place: sw14}
  - {name: n23, team: db, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw5}
  - {name: n3, team: shop, env: prod, place: sw12}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n26, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw10}
  - {name: n5, team: db, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw9}
  - {name: n16, team: db, env: prod, place: sw12}
  - {name: n25, team: db, env: prod, place: sw11}
  - {name: n20, team: db, env: prod, place: sw11}
  - {name: n29, team: shop, env: prod, place: sw8}
  - {name: n12, team: shop, env: prod, place: sw13}
  - {name: n24, team: shop, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw13}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 420, every: 420}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2760, every: 2760}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}, {to: [oncall, manager], after: 1500, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n30]}
- DependsOn: {span: 03:00:00, node: n30, upstream: [n13]}
- DependsOn: {span: 03:00:00, node: n13, upstream: [n30]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n31]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n31]}
- Outage: {span: 03:03:00-03:04:53, nodes: [n4, n30, n13, n31, n28]}
- Outage: {span: 03:06:33-03:08:31, nodes: [n4, n30, n13, n31, n28]}
- Outage: {span: 03:09:25-03:11:21, nodes: [n4, n30, n13, n31, n28]}
- LostExporter: {span: 03:10:44-03:34:44, node: n16}
- LostExporter: {span: 03:10:44-03:34:44, node: n5}
- LostExporter: {span: 03:10:44-03:34:44, node: n9}
- LostExporter: {span: 03:10:44-03:34:44, node: n17}
- LostExporter: {span: 03:10:44-03:34:44, node: n7}
- Outage: {span: 03:12:21-03:13:41, nodes: [n4, n30, n13, n31, n28]}
- Press: {span: 03:12:40, choice: 87}
- Chosen: {span: 03:12:40, receiver: ops-a-phone, alert: "nodes_down n13 and others"}
- Outage: {span: 03:14:43-03:16:27, nodes: [n4, n30, n13, n31, n28]}
- Outage: {span: 03:17:44-03:34:44, nodes: [n16, n5, n9, n17, n7]}
- Outage: {span: 03:18:09-03:19:55, nodes: [n4, n30, n13, n31, n28]}
- Outage: {span: 03:21:23-03:22:59, nodes: [n4, n30, n13, n31, n28]}
- LayerFault: {span: 03:23:17-03:39:41, node: n4, layer: DATABASE}
- Outage: {span: 03:24:11-03:26:38, nodes: [n4, n30, n13, n31, n28]}
- LayerFault: {span: 03:24:17-03:39:29, node: n4, layer: DISK}
- LayerFault: {span: 03:24:52-03:39:38, node: n31, layer: DISK}
- OutageResponse: {span: 03:25:08, kind: RESOLVE, choice: 239}
- Chosen: {span: 03:25:08, receiver: ops-b-phone, alert: "nodes_down n13 and others"}
- OutageResponse: {span: 03:27:29, kind: ACKNOWLEDGE_FOR_A_TEAM, choice: 777}
- Chosen: {span: 03:27:29, receiver: noc, alert: "nodes_down n13 and others (2)"}
- Restart: {span: 03:27:39}
- Outage: {span: 03:29:12-03:40:08, nodes: [site5, site4, site3, site2, site1]}
- Outage: {span: 03:29:31-03:33:31, nodes: [n4, n30, n13, n31, n28]}
- Outage: {span: 03:30:05-03:35:05, nodes: [n23, n14, n3, n10, n8, n6, n26, n2]}
