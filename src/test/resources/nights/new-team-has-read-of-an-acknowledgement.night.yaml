# A new team has a rota that has last read of an acknowledgement.
seed: 4222
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: test, place: sw6}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw6, appTeam: web}
  - {name: n6, team: db, env: test, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw9, appTeam: web}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n9, team: db, env: test, place: sw3}
  - {name: n10, team: web, env: prod, place: sw6}
  - {name: n11, team: shop, env: prod, place: sw7}
  - {name: n12, team: web, env: test, place: sw5}
  - {name: n13, team: web, env: prod, place: sw3, appTeam: shop}
  - {name: n14, team: shop, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw7, appTeam: db}
  - {name: n16, team: db, env: test, place: sw2, appTeam: web}
  - {name: n17, team: web, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 3060, every: 3060}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:47:00-04:10:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- SlowReceiver: {span: 03:00:00-03:49:00, receiver: db-pager, seconds: 57, failing: 3}
- SlowReceiver: {span: 03:00:00-03:53:00, receiver: pagerduty, seconds: 40, failing: 57}
- SlowReceiver: {span: 03:00:00-03:43:00, receiver: shop-pager, seconds: 59, failing: 41}
- SlowReceiver: {span: 03:00:00-04:27:00, receiver: web-pager, seconds: 41, failing: 35}
- SlowReceiver: {span: 03:00:00-03:41:00, receiver: db-chat, seconds: 17, failing: 51}
- SlowReceiver: {span: 03:00:00-04:03:00, receiver: shop-chat, seconds: 14, failing: 55}
- SlowReceiver: {span: 03:00:00-03:57:00, receiver: web-chat, seconds: 20, failing: 34}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n7]}
- Outage: {span: 03:12:22-03:45:25, nodes: [n8, n6, n12, n13, n9]}
- Outage: {span: 03:17:22-03:22:22, nodes: [n7]}
- Firing: {span: 03:19:12-03:54:24, name: HighErrorRate, node: n6, labels: {instance: n6:8003, job: service-8003, severity: warning, team: db}}
- Outage: {span: 03:20:40-03:34:22, nodes: [site1, n1, n2]}
- Firing: {span: 03:25:02-03:25:12, name: Burst3, labels: {pod: pod-2, severity: critical, team: web}}
- Firing: {span: 03:25:04-03:25:15, name: Burst3, labels: {pod: pod-3, severity: critical, team: web}}
- Firing: {span: 03:25:06-03:25:15, name: Burst3, labels: {pod: pod-1, severity: critical, team: web}}
- Firing: {span: 03:28:50-03:29:03, name: Burst1, labels: {pod: pod-3, severity: critical, team: db}}
- Firing: {span: 03:28:50-03:29:05, name: Burst1, labels: {pod: pod-2, severity: critical, team: db}}
- Firing: {span: 03:28:51-03:29:03, name: Burst1, labels: {pod: pod-1, severity: critical, team: db}}
- Edit: {span: 03:31:51, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:47:00-04:10:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 03:28:00-04:04:00, receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 04:04:00-14:04:00, receivers: [noc], steps: [{to: [noc], after: 2640, every: 2640}], groupWait: 30, groupBy: "", unless: []}]}
- Firing: {span: 03:33:25-03:33:34, name: Burst2, labels: {pod: pod-2, severity: critical, team: shop}}
- Firing: {span: 03:33:27-03:33:34, name: Burst2, labels: {pod: pod-3, severity: critical, team: shop}}
- Firing: {span: 03:33:28-03:33:33, name: Burst2, labels: {pod: pod-4, severity: critical, team: shop}}
- Firing: {span: 03:33:28-03:33:35, name: Burst2, labels: {pod: pod-1, severity: critical, team: shop}}
- Press: {span: 03:38:09, silences: true, choice: 288}
- Chosen: {span: 03:38:09, receiver: shop-a-phone, alert: "nodes_unreachable switch sw3"}
- Firing: {span: 03:41:40-04:05:20, name: AppServerDown, node: n13, labels: {instance: n13:8002, job: service-8002, severity: critical, team: web}}
- Answer: {span: 03:43:53, choice: 113}
- Chosen: {span: 03:43:53, receiver: noc, alert: "node_failure n6"}
