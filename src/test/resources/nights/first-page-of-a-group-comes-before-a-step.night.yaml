# The first page of one dead server must not replace the step of another one in its group.
seed: 1434558
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw9}
  - {name: n2, team: db, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n7, team: shop, env: prod, place: sw6}
  - {name: n8, team: shop, env: prod, place: sw8, appTeam: db}
  - {name: n9, team: shop, env: test, place: sw9}
  - {name: n10, team: shop, env: prod, place: sw4}
  - {name: n11, team: db, env: test, place: sw7}
  - {name: n12, team: shop, env: prod, place: sw8}
  - {name: n13, team: shop, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw9}
  - {name: n15, team: shop, env: prod, place: sw5, appTeam: db}
  - {name: n16, team: db, env: prod, place: sw5}
  - {name: n17, team: shop, env: prod, place: sw4, appTeam: shop}
  - {name: n18, team: shop, env: prod, place: sw3}
  - {name: n19, team: db, env: test, place: sw5}
  - {name: n20, team: shop, env: prod, place: sw6}
  - {name: n21, team: shop, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:29:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:20:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 720, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5160
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1, n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3, unknown]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- SlowReceiver: {span: 03:00:00-03:50:00, receiver: db-pager, seconds: 25, failing: 40}
- SlowReceiver: {span: 03:00:00-04:00:00, receiver: pagerduty, seconds: 39, failing: 13}
- SlowReceiver: {span: 03:00:00-04:22:00, receiver: shop-pager, seconds: 45, failing: 25}
- SlowReceiver: {span: 03:00:00-04:18:00, receiver: db-chat, seconds: 35, failing: 57}
- SlowReceiver: {span: 03:00:00-04:14:00, receiver: shop-chat, seconds: 57, failing: 49}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Firing: {span: 03:04:24-03:04:39, name: Burst2, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:04:27-03:04:38, name: Burst2, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:15:05-03:15:29, name: Burst1, labels: {pod: pod-5, severity: critical, team: db}}
- Firing: {span: 03:15:05-03:15:29, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:15:06-03:15:27, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:15:07-03:15:29, name: Burst1, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:15:12-03:15:30, name: Burst1, labels: {pod: pod-4, severity: critical, team: db}}
- Firing: {span: 03:17:53-03:18:15, name: Burst3, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:17:56-03:18:14, name: Burst3, labels: {pod: pod-3, severity: critical, team: shop}}
- Firing: {span: 03:18:00-03:18:17, name: Burst3, labels: {pod: pod-1, severity: critical, team: shop}}
- Silence: {span: 03:18:10-03:31:53, matchers: [{label: node, values: [n10, n8, n14]}]}
- Outage: {span: 03:18:26-03:30:27, nodes: [n19, n9]}
- Outage: {span: 03:18:40-03:30:27, nodes: [n10, n8, n14]}
- Silence: {span: 03:19:21-03:20:53, matchers: [{label: node, values: [n1]}]}
- LayerFault: {span: 03:19:55-03:38:10, node: n1, layer: DISK}
- LayerFault: {span: 03:19:57-03:37:44, node: n4, layer: DISK}
- LayerFault: {span: 03:20:23-03:22:00, node: n4, layer: PROXY}
- LayerFault: {span: 03:20:34-03:38:10, node: n1, layer: PROXY}
- Restart: {span: 03:22:12}
- LayerFault: {span: 03:23:01-03:24:35, node: n4, layer: PROXY}
- LayerFault: {span: 03:25:34-03:26:54, node: n4, layer: PROXY}
- Press: {span: 03:26:01, choice: 406}
- Chosen: {span: 03:26:01, receiver: shop-a-phone, alert: "disk_usage n4/n1,prod,n4:9100,node,/srv,sw4"}
- LayerFault: {span: 03:26:56-03:28:28, node: n3, layer: PROBE}
- LayerFault: {span: 03:28:12-03:29:21, node: n4, layer: PROXY}
- Answer: {span: 03:29:21, choice: 11}
- Chosen: {span: 03:29:21, receiver: shop-a-phone, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n1, env=prod, instance=n4:9100, job=node, switch=sw4}"}
- LayerFault: {span: 03:29:29-03:30:51, node: n3, layer: PROBE}
- LayerFault: {span: 03:30:03-03:31:22, node: n4, layer: PROXY}
- LayerFault: {span: 03:31:31-03:33:00, node: n3, layer: PROBE}
- LayerFault: {span: 03:31:56-03:37:46, node: n3, layer: PROXY}
- LayerFault: {span: 03:32:04-03:38:11, node: n4, layer: PROXY}
- LayerFault: {span: 03:33:10-03:40:18, node: n2, layer: PROBE}
- LayerFault: {span: 03:34:27-03:35:33, node: n3, layer: PROBE}
- LayerFault: {span: 03:36:48-03:38:22, node: n3, layer: PROBE}
- LayerFault: {span: 03:39:18-03:40:03, node: n3, layer: PROBE}
- Outage: {span: 03:40:06-04:09:01, nodes: [n18]}
- LayerFault: {span: 03:41:39-03:43:02, node: n3, layer: PROBE}
- Outage: {span: 03:41:49-04:16:18, nodes: [site1, n1, n2]}
- Firing: {span: 03:42:02-04:16:01, name: HighErrorRate, node: n18, labels: {instance: n18:8004, job: service-8004, severity: critical, team: db}}
- Restart: {span: 03:47:08}
