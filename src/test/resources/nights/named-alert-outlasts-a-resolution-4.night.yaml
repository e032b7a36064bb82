# An alert resolves while another one that its messages have named still fails.
seed: 4277
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: web, env: test, place: sw1}
  - {name: n5, team: web, env: test, place: sw2, appTeam: web}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-03:29:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:34:00-04:21:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1080}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 780, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:08:00-03:48:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 540}, {to: [web-lead], after: 900, every: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 840, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n3]}
- LayerFault: {span: 03:26:06-03:50:00, node: n4, layer: PROBE}
- LayerFault: {span: 03:26:46-03:49:34, node: n4, layer: PROXY}
- Answer: {span: 03:27:11, choice: 390}
- Chosen: {span: 03:27:11, receiver: web-chat, alert: "component_unhealthy n4/site{env=test, instance=n4:9100, job=node, switch=sw1}"}
- LayerFault: {span: 03:27:26-04:02:09, node: n1, layer: PROXY}
- LayerFault: {span: 03:28:32-03:54:21, node: n3, layer: PROXY}
- LostExporter: {span: 03:29:32-03:52:55, node: n4}
- LayerFault: {span: 03:30:23-03:49:53, node: n3, layer: PROBE}
- Press: {span: 03:38:32, choice: 1}
- Chosen: {span: 03:38:32, receiver: web-chat, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n3,n3, env=prod, instance=n1:9100, job=node, switch=sw2}"}
- Outage: {span: 03:41:55-03:52:55, nodes: [n4]}
- Firing: {span: 03:43:57-03:44:50, name: CrashLoop, node: n5, labels: {instance: n5:8000, job: service-8000, severity: warning, team: web}}
- Restart: {span: 03:45:34}
- Firing: {span: 03:45:35-03:46:26, name: CrashLoop, node: n5, labels: {instance: n5:8000, job: service-8000, severity: warning, team: web}}
- Firing: {span: 03:47:17-03:48:21, name: CrashLoop, node: n5, labels: {instance: n5:8000, job: service-8000, severity: warning, team: web}}
- Edit: {span: 03:47:38, rows: [{labels: [{label: team, values: [shop]}], hours: 03:34:00-04:21:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1080}], groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 780, every: 1020}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], hours: 03:08:00-03:48:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 540}, {to: [web-lead], after: 900, every: 600}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 840, every: 600}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 02:00:00-03:46:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}]}
- Firing: {span: 03:49:11-03:50:26, name: CrashLoop, node: n5, labels: {instance: n5:8000, job: service-8000, severity: warning, team: web}}
- Firing: {span: 03:51:23-04:01:23, name: CrashLoop, node: n5, labels: {instance: n5:8000, job: service-8000, severity: warning, team: web}}
