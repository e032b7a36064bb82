# The former leader of a follower is routed to nobody.
seed: 2047
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw9}
  - {name: n3, team: db, env: prod, place: sw5, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw4, appTeam: db}
  - {name: n6, team: shop, env: test, place: sw7}
  - {name: n7, team: shop, env: test, place: sw7}
  - {name: n8, team: db, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw6, appTeam: db}
  - {name: n11, team: db, env: prod, place: sw4}
  - {name: n12, team: db, env: prod, place: sw9}
  - {name: n13, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n14, team: db, env: prod, place: sw2}
  - {name: n15, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2, n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1, n2]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, n3]}
- SlowReceiver: {span: 03:00:00-04:03:00, receiver: db-pager, seconds: 51, failing: 42}
- SlowReceiver: {span: 03:00:00-03:52:00, receiver: pagerduty, seconds: 32, failing: 59}
- SlowReceiver: {span: 03:00:00-04:12:00, receiver: shop-pager, seconds: 49, failing: 36}
- SlowReceiver: {span: 03:00:00-03:41:00, receiver: db-chat, seconds: 38, failing: 40}
- SlowReceiver: {span: 03:00:00-04:10:00, receiver: shop-chat, seconds: 24, failing: 6}
- Firing: {span: 03:02:43-03:03:02, name: Burst1, labels: {pod: pod-4, severity: critical, team: db}}
- Firing: {span: 03:02:44-03:03:03, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:02:45-03:03:02, name: Burst1, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:02:52-03:03:03, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:05:39-03:05:56, name: Burst2, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:05:39-03:05:57, name: Burst2, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:05:44-03:05:56, name: Burst2, labels: {pod: pod-3, severity: critical, team: shop}}
- Outage: {span: 03:15:26-03:27:05, nodes: [n12], prometheus: true}
- LayerFault: {span: 03:16:20-03:17:14, node: n3, layer: DISK}
- LayerFault: {span: 03:16:25-03:41:19, node: n1, layer: PROXY}
- LayerFault: {span: 03:16:59-03:41:09, node: n4, layer: PROXY}
- LayerFault: {span: 03:17:29-03:41:09, node: n2, layer: DISK}
- LayerFault: {span: 03:17:38-03:18:26, node: n3, layer: PROXY}
- LayerFault: {span: 03:17:48-03:48:01, node: n1, layer: PROBE}
- LayerFault: {span: 03:17:54-03:18:34, node: n3, layer: DISK}
- Answer: {span: 03:18:55, choice: 713}
- Chosen: {span: 03:18:55, receiver: shop-chat, alert: "disk_usage n2/n1\\,n2,prod,n2:9100,node,/srv,sw9"}
- LayerFault: {span: 03:19:24-03:20:36, node: n3, layer: DISK}
- Firing: {span: 03:19:49-03:34:05, name: HighErrorRate, node: n12, labels: {instance: n12:8005, job: service-8005, severity: critical, team: db}}
- Firing: {span: 03:19:50-03:46:27, name: AppServerDown, node: n14, labels: {instance: n14:8003, job: service-8003, severity: warning, team: db}}
- LayerFault: {span: 03:19:54-03:20:52, node: n3, layer: PROXY}
- Outage: {span: 03:21:17-03:39:27, nodes: [n14, n15], prometheus: true}
- LayerFault: {span: 03:22:08-03:22:56, node: n3, layer: DISK}
- Press: {span: 03:22:14, choice: 520, late: 177}
- Chosen: {span: 03:22:14, receiver: db-pager, alert: "node_failure n12"}
- LayerFault: {span: 03:22:20-03:23:50, node: n3, layer: PROXY}
- LayerFault: {span: 03:24:18-03:24:58, node: n3, layer: DISK}
- LayerFault: {span: 03:25:15-03:26:49, node: n3, layer: PROXY}
- LayerFault: {span: 03:26:14-03:27:48, node: n3, layer: DISK}
- LayerFault: {span: 03:28:22-03:41:23, node: n3, layer: PROXY}
- LayerFault: {span: 03:28:39-03:41:29, node: n3, layer: DISK}
- Outage: {span: 03:48:28-04:24:31, nodes: [n7, n6, n8, n10, n5, n2, n12]}
- Outage: {span: 03:56:28-04:06:28, nodes: [n13]}
- Answer: {span: 04:23:01, choice: 882, lasts: 840}
- Chosen: {span: 04:23:01, receiver: ops-a-phone, alert: "nodes_down n10 and others"}
