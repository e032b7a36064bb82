# An alert resolves while another one that its messages have named still fails.
seed: 4348
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw3, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 720, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-03:43:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:30:00, receivers: [web-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n2]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2, n1]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LaterCall: {span: 03:00:00, person: db-a, after: 600}
- LaterCall: {span: 03:00:00, person: shop-a, after: 480}
- LaterCall: {span: 03:00:00, person: shop-b, after: 420}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 420}
- LaterCall: {span: 03:00:00, person: web-b, after: 600}
- DeadMethod: {span: 03:00:00-03:56:00, receiver: web-b-phone}
- DeadMethod: {span: 03:00:00-03:51:00, receiver: web-b-call}
- LaterCall: {span: 03:00:00, person: web-lead, after: 240}
- LaterCall: {span: 03:00:00, person: ops-a, after: 300}
- LaterCall: {span: 03:00:00, person: ops-b, after: 600}
- LaterCall: {span: 03:00:00, person: manager, after: 540}
- Takeover: {span: 03:11:38-03:37:38, rota: oncall, person: ops-a}
- Takeover: {span: 03:15:48-03:16:56, rota: db-oncall, person: db-a}
- Edit: {span: 03:16:44, rows: [{labels: [{label: team, values: [shop]}], hours: 03:40:00-04:25:00, receivers: [shop-chat], steps: [], groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 720, every: 900}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], hours: 02:00:00-03:30:00, receivers: [web-chat], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupBy: "", unless: []}]}
- DeadMethod: {span: 03:19:45-04:56:45, receiver: db-a-phone}
- DeadMethod: {span: 03:19:45-03:53:45, receiver: db-a-call}
- LostExporter: {span: 03:19:51-03:36:18, node: n4}
- LostExporter: {span: 03:19:51-03:36:18, node: n3}
- LostExporter: {span: 03:19:51-03:36:18, node: n1}
- Press: {span: 03:22:46, choice: 158, late: 38}
- Chosen: {span: 03:22:46, receiver: slack, alert: "node_silent n4"}
- Outage: {span: 03:23:18-03:36:18, nodes: [n4, n3, n1]}
- Answer: {span: 03:25:16, choice: 736}
- Chosen: {span: 03:25:16, receiver: slack, alert: "nodes_unreachable switch sw1"}
- LayerFault: {span: 03:25:23-03:34:29, node: n3, layer: CACHE}
- LayerFault: {span: 03:25:24-03:34:43, node: n1, layer: DATABASE}
- LayerFault: {span: 03:25:46-03:27:15, node: n3, layer: DISK}
- Answer: {span: 03:26:25, choice: 945}
- Chosen: {span: 03:26:25, receiver: slack, alert: "node_silent n3"}
- Silence: {span: 03:26:26-03:37:41, matchers: [{label: alertname, values: [redis_down]}]}
- Restart: {span: 03:27:30}
- HandBack: {span: 03:28:08, kind: WITHDRAW, choice: 705, lasts: 180}
- LayerFault: {span: 03:28:26-03:34:32, node: n2, layer: PROBE}
- LayerFault: {span: 03:28:44-03:30:22, node: n3, layer: DISK}
- LayerFault: {span: 03:31:59-03:32:47, node: n3, layer: DISK}
- Answer: {span: 03:32:17, choice: 69}
- Chosen: {span: 03:32:17, receiver: slack, alert: "node_silent n4"}
- LayerFault: {span: 03:33:34-03:34:51, node: n3, layer: DISK}
- LayerFault: {span: 03:33:42-03:46:35, node: n3, layer: PROXY}
- LayerFault: {span: 03:38:14-03:46:16, node: n1, layer: PROXY}
- Firing: {span: 03:39:39-03:40:47, name: HighErrorRate, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: db}}
- Answer: {span: 03:39:53, choice: 150, lasts: 780}
- Answer: {span: 03:39:53, choice: 379, lasts: 840}
- Answer: {span: 03:39:53, choice: 672}
- Relabel: {span: 03:39:53, node: n3, team: shop}
- Chosen: {span: 03:39:53, receiver: shop-a-phone, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw1}"}
- Chosen: {span: 03:39:53, receiver: db-chat, alert: "HighErrorRate n3{team=db}"}
- Chosen: {span: 03:39:53, receiver: db-chat, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n4,n2, env=prod, instance=n1:9100, job=node, switch=sw1}"}
- LayerFault: {span: 03:40:08-03:41:14, node: n3, layer: PROBE}
- HandBack: {span: 03:44:33, kind: CHANGE_DURATION, choice: 249, lasts: 180}
- Takeover: {span: 03:58:01-04:01:01, rota: web-oncall, person: web-a}
- Takeover: {span: 03:59:30-04:23:30, rota: db-oncall, person: db-a}
