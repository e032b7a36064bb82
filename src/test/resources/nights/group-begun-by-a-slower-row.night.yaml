# Two rows share a receiver. An alert of one must not wait for the longer group of the other.
seed: 901677
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2820, every: 2820}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 840, every: 840}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2880, every: 2880}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2, n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3, n1]}
- SlowReceiver: {span: 03:00:00-03:57:00, receiver: db-pager, seconds: 21, failing: 55}
- SlowReceiver: {span: 03:00:00-04:13:00, receiver: pagerduty, seconds: 22, failing: 46}
- SlowReceiver: {span: 03:00:00-03:34:00, receiver: shop-pager, seconds: 10, failing: 24}
- SlowReceiver: {span: 03:00:00-04:16:00, receiver: db-chat, seconds: 45, failing: 25}
- SlowReceiver: {span: 03:00:00-04:29:00, receiver: shop-chat, seconds: 12, failing: 44}
- Firing: {span: 03:05:02-03:05:16, name: Burst4, labels: {pod: pod-1, severity: critical, team: db}}
- Firing: {span: 03:05:04-03:05:19, name: Burst4, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:06:08-03:06:28, name: Burst2, labels: {pod: pod-4, severity: critical, team: shop}}
- Firing: {span: 03:06:08-03:06:30, name: Burst2, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:06:16-03:06:28, name: Burst2, labels: {pod: pod-3, severity: critical, team: shop}}
- Firing: {span: 03:06:16-03:06:30, name: Burst2, labels: {pod: pod-2, severity: critical, team: shop}}
- Press: {span: 03:06:45, silences: true, choice: 212}
- Takeover: {span: 03:13:29-03:58:28, rota: oncall, person: ops-b}
- Silence: {span: 03:14:13-03:30:03, matchers: [{label: alertname, values: [redis_down]}]}
- LayerFault: {span: 03:16:11-03:36:01, node: n1, layer: CACHE}
- LayerFault: {span: 03:16:37-03:36:12, node: n2, layer: DISK}
- Answer: {span: 03:16:45, choice: 798, lasts: 240}
- LayerFault: {span: 03:17:02-03:36:52, node: n1, layer: DISK}
- Firing: {span: 03:17:46-03:18:07, name: Burst1, labels: {pod: pod-4, severity: critical, team: db}}
- Firing: {span: 03:17:46-03:18:07, name: Burst1, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:17:47-03:18:08, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:17:49-03:18:07, name: Burst1, labels: {pod: pod-5, severity: critical, team: db}}
- Firing: {span: 03:17:54-03:18:08, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Silence: {span: 03:19:17-03:54:46, matchers: [{label: node, values: [n6]}]}
- Outage: {span: 03:19:47-03:54:59, nodes: [n6]}
- LayerFault: {span: 03:30:08-03:38:20, node: n1, layer: DATABASE}
- Press: {span: 03:33:33, silences: true, choice: 938}
- Chosen: {span: 03:33:33, receiver: db-chat, alert: "disk_usage n1/n1,prod,n1:9100,node,/srv,sw1"}
- Restart: {span: 03:34:08}
- Firing: {span: 03:34:20-03:34:41, name: Burst3, labels: {pod: pod-1, severity: critical, team: shop}}
- Firing: {span: 03:34:24-03:34:41, name: Burst3, labels: {pod: pod-2, severity: critical, team: shop}}
