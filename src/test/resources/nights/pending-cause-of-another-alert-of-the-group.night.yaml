# The button of one alert in a group must not cover the pending cause of another one.
seed: 1434884
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw1, appTeam: web}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:54:00-27:49:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 300}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:54:00-27:49:00, receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:54:00-27:49:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1500}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:54:00-27:49:00, receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, hours: 03:54:00-27:49:00, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:49:00-03:54:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3, n3]}
- Firing: {span: 03:24:25-03:36:37, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Silence: {span: 03:24:44-03:31:53, matchers: [{label: node, values: [n3]}]}
- Outage: {span: 03:25:14-03:29:37, nodes: [n3]}
- Firing: {span: 03:26:22-04:05:03, name: AppServerDown, node: n3, labels: {instance: n3:8003, job: service-8003, severity: critical, team: shop}}
- Answer: {span: 03:26:37, choice: 814}
- Chosen: {span: 03:26:37, receiver: shop-a-phone, alert: "HighErrorRate n3{team=shop}"}
- HandBack: {span: 03:26:42, kind: CHANGE_DURATION, choice: 231, lasts: 420}
- HandBack: {span: 03:31:00, kind: CHANGE_DURATION, choice: 529, lasts: 360}
- HandBack: {span: 03:36:18, kind: PASS_ON, choice: 518}
- LayerFault: {span: 03:38:26-04:03:38, node: n1, layer: PROXY}
- LayerFault: {span: 03:38:42-04:06:51, node: n3, layer: PROXY}
- LayerFault: {span: 03:39:04-04:03:28, node: n4, layer: PROXY}
- LayerFault: {span: 03:39:18-04:11:22, node: n1, layer: DATABASE}
- Restart: {span: 03:39:29}
- LayerFault: {span: 03:39:33-04:03:25, node: n4, layer: CACHE}
- LayerFault: {span: 03:39:48-04:07:16, node: n2, layer: PROBE}
- Silence: {span: 03:39:52-03:44:01, matchers: [{label: instance, values: [n3:9100]}]}
- Answer: {span: 03:40:02, choice: 185}
- Chosen: {span: 03:40:02, receiver: shop-chat, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, depends_on=n3,n3, env=prod, instance=n3:9100, job=node, switch=sw3}"}
- Silence: {span: 03:44:57-03:48:28, matchers: [{label: alertname, values: [AppServerDown]}]}
- LayerFault: {span: 03:46:28-04:03:17, node: n1, layer: CACHE}
- LayerFault: {span: 03:47:14-04:03:21, node: n3, layer: CACHE}
