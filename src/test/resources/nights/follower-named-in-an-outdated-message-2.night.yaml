# A follower was named only in a message that no longer stands for it.
seed: 1358
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: test, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 1800, every: 1800}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:05:00-03:27:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 780, every: 780}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-13:27:00, receivers: [noc], steps: [{to: [noc], after: 2340, every: 2340}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2460
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- SlowReceiver: {span: 03:00:00-03:49:00, receiver: db-pager, seconds: 11, failing: 18}
- SlowReceiver: {span: 03:00:00-04:00:00, receiver: pagerduty, seconds: 6, failing: 45}
- SlowReceiver: {span: 03:00:00-04:05:00, receiver: shop-pager, seconds: 27, failing: 35}
- SlowReceiver: {span: 03:00:00-04:19:00, receiver: db-chat, seconds: 40, failing: 30}
- SlowReceiver: {span: 03:00:00-04:23:00, receiver: shop-chat, seconds: 17, failing: 51}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Firing: {span: 03:03:18-03:03:34, name: Burst3, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:03:19-03:03:34, name: Burst3, labels: {pod: pod-4, severity: critical, team: shop}}
- Firing: {span: 03:03:20-03:03:36, name: Burst3, labels: {pod: pod-3, severity: critical, team: shop}}
- Firing: {span: 03:03:21-03:03:34, name: Burst3, labels: {pod: pod-5, severity: critical, team: shop}}
- Firing: {span: 03:03:22-03:03:34, name: Burst3, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:07:45-03:08:03, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:07:46-03:08:03, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:13:14-03:13:30, name: Burst4, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:13:17-03:13:32, name: Burst4, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:13:23-03:13:29, name: Burst4, labels: {pod: pod-3, severity: critical, team: shop}}
- Outage: {span: 03:16:14-03:17:57, nodes: [site5, site4, site3, site2, site1]}
- Firing: {span: 03:16:41-03:17:03, name: Burst2, labels: {pod: pod-4, severity: critical, team: shop}}
- Firing: {span: 03:16:42-03:17:05, name: Burst2, labels: {pod: pod-3, severity: critical, team: shop}}
- Firing: {span: 03:16:46-03:17:05, name: Burst2, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:16:47-03:17:05, name: Burst2, labels: {pod: pod-1, severity: critical, team: shop}}
- Press: {span: 03:19:11, choice: 707, late: 35}
- Silence: {span: 03:32:28-03:34:46, matchers: [{label: switch, values: [sw1]}]}
- Outage: {span: 03:48:16-04:32:01, nodes: [n4], prometheus: true}
- LayerFault: {span: 03:48:41-03:54:31, node: n2, layer: PROXY}
- Silence: {span: 03:49:17-03:52:30, matchers: [{label: alertname, values: [InstanceDown]}]}
- LayerFault: {span: 03:50:15-03:54:16, node: n2, layer: DATABASE}
- Edit: {span: 03:51:00, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 120, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 1800, every: 1800}], groupWait: 30, groupBy: "", unless: []}]}
- LayerFault: {span: 03:54:04-03:55:14, node: n2, layer: PROBE}
