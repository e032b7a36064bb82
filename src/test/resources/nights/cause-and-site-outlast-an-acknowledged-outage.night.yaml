# mixed-1121327
seed: 1121327
installation:
  teams: [db, shop]
  nodes:
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n23, team: db, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw8}
  - {name: n32, team: shop, env: prod, place: sw2}
  - {name: n19, team: shop, env: prod, place: sw1}
  - {name: n16, team: shop, env: prod, place: sw3}
  - {name: n21, team: shop, env: prod, place: sw10}
  - {name: n13, team: shop, env: prod, place: sw9}
  - {name: n15, team: db, env: prod, place: sw10}
  - {name: n26, team: shop, env: prod, place: sw1}
  - {name: n10, team: db, env: test, place: sw4}
  - {name: n4, team: shop, env: prod, place: sw10}
  - {name: n27, team: shop, env: prod, place: sw9}
  - {name: n17, team: shop, env: prod, place: sw10}
  - {name: n5, team: db, env: prod, place: sw4}
  - {name: n30, team: shop, env: prod, place: sw6}
  - {name: n28, team: shop, env: prod, place: sw10}
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n9, team: shop, env: test, place: sw6}
  - {name: n7, team: db, env: test, place: sw7}
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n29, team: shop, env: prod, place: sw1}
  - {name: n25, team: db, env: prod, place: sw2}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n22, team: shop, env: prod, place: sw10}
  - {name: n20, team: shop, env: prod, place: sw2}
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2340, every: 2340}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- DependsOn: {span: 03:00:00, node: n18, upstream: [n12]}
- DependsOn: {span: 03:00:00, node: n14, upstream: [n14]}
- SlowReceiver: {span: 03:00:00-04:04:00, receiver: db-pager, seconds: 36, failing: 9}
- SlowReceiver: {span: 03:00:00-04:05:00, receiver: pagerduty, seconds: 28, failing: 20}
- SlowReceiver: {span: 03:00:00-03:41:00, receiver: shop-pager, seconds: 23, failing: 21}
- SlowReceiver: {span: 03:00:00-04:09:00, receiver: db-chat, seconds: 8, failing: 17}
- SlowReceiver: {span: 03:00:00-03:57:00, receiver: shop-chat, seconds: 22, failing: 53}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n18]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n18]}
- Outage: {span: 03:07:00-03:09:25, nodes: [n18, n14, n6, n12, n2]}
- LayerFault: {span: 03:07:27-03:37:59, node: n12, layer: PROXY}
- LayerFault: {span: 03:07:35-03:28:27, node: n12, layer: PROBE}
- Outage: {span: 03:07:45-03:16:45, nodes: [n32, n19, n16]}
- OutageResponse: {span: 03:08:04, kind: ACKNOWLEDGE, choice: 706}
- Chosen: {span: 03:08:04, receiver: slack, alert: "nodes_down n12 and others"}
- LayerFault: {span: 03:08:10-03:23:31, node: n6, layer: PROXY}
- Outage: {span: 03:08:24-03:23:54, nodes: [site2, site1]}
- Restart: {span: 03:08:38}
- LayerFault: {span: 03:08:39-03:23:07, node: n14, layer: DATABASE}
- LayerFault: {span: 03:08:46-03:23:12, node: n6, layer: PROBE}
- Restart: {span: 03:10:07}
- Outage: {span: 03:10:09-03:18:09, nodes: [n4, n27]}
- Outage: {span: 03:10:24-03:14:24, nodes: [n18, n14, n6, n12, n2]}
- OutageResponse: {span: 03:10:39, kind: ACKNOWLEDGE, choice: 397}
- Chosen: {span: 03:10:39, receiver: slack, alert: "nodes_down n16 and others"}
- Answer: {span: 03:11:18, choice: 938, lasts: 240}
- Chosen: {span: 03:11:18, receiver: noc, alert: "node_failure n32"}
- Firing: {span: 03:13:36-03:13:48, name: Burst2, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:13:40-03:13:49, name: Burst2, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:13:40-03:13:50, name: Burst2, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:13:42-03:13:48, name: Burst4, labels: {pod: pod-4, severity: critical, team: db}}
- Firing: {span: 03:13:42-03:13:48, name: Burst4, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:13:44-03:13:50, name: Burst4, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:13:44-03:13:49, name: Burst4, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:14:05-03:14:15, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:14:06-03:14:17, name: Burst1, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:14:07-03:14:17, name: Burst1, labels: {pod: pod-5, severity: critical, team: db}}
- Firing: {span: 03:14:11-03:14:17, name: Burst1, labels: {pod: pod-4, severity: critical, team: db}}
- Firing: {span: 03:14:11-03:14:18, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Press: {span: 03:15:03, choice: 973}
- Chosen: {span: 03:15:03, receiver: noc, alert: "health_check_failed n27/node"}
- Firing: {span: 03:25:29-03:25:53, name: Burst3, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:25:30-03:25:52, name: Burst3, labels: {pod: pod-1, severity: critical, team: shop}}
