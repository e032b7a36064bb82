# The methods of a colleague refuse an alert, and work again when it ends.
seed: 811067
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1140, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3240, every: 3240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, n1]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LaterCall: {span: 03:00:00, person: db-a, after: 180}
- LaterCall: {span: 03:00:00, person: db-b, after: 540}
- DeadMethod: {span: 03:00:00-04:39:00, receiver: db-b-phone}
- LaterCall: {span: 03:00:00, person: db-lead, after: 480}
- LaterCall: {span: 03:00:00, person: shop-a, after: 480}
- DeadMethod: {span: 03:00:00-04:25:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-03:25:00, receiver: shop-a-call}
- LaterCall: {span: 03:00:00, person: shop-b, after: 480}
- DeadMethod: {span: 03:00:00-03:23:00, receiver: shop-b-phone}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 120}
- DeadMethod: {span: 03:00:00-03:34:00, receiver: shop-lead-phone}
- LaterCall: {span: 03:00:00, person: ops-a, after: 420}
- LaterCall: {span: 03:00:00, person: ops-b, after: 360}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: ops-b-phone}
- DeadMethod: {span: 03:00:00-04:16:00, receiver: ops-b-call}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n6]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n6]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n6]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n6]}
- Takeover: {span: 03:06:33-03:20:33, rota: oncall, person: ops-b}
- LayerFault: {span: 03:08:30-03:32:13, node: n4, layer: PROBE}
- LayerFault: {span: 03:08:45-03:32:22, node: n2, layer: PROBE}
- LayerFault: {span: 03:08:52-03:40:55, node: n4, layer: PROXY}
- LayerFault: {span: 03:09:48-03:10:52, node: n3, layer: CACHE}
- LayerFault: {span: 03:10:54-03:32:17, node: n3, layer: PROBE}
- LayerFault: {span: 03:12:09-03:13:44, node: n3, layer: CACHE}
- Answer: {span: 03:12:10, choice: 329}
- Chosen: {span: 03:12:10, receiver: db-a-call, alert: "component_unhealthy n4/site{depends_on=n1, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- Outage: {span: 03:13:01-03:34:35, nodes: [site4, site3, site2, site1, n1, n2]}
- Outage: {span: 03:13:14-03:34:35, nodes: [n6]}
- Firing: {span: 03:14:16-03:15:16, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- HandBack: {span: 03:14:45, kind: PASS_ON, choice: 324}
- LayerFault: {span: 03:15:23-03:16:19, node: n3, layer: CACHE}
- Answer: {span: 03:16:03, choice: 812}
- Chosen: {span: 03:16:03, receiver: pagerduty, alert: "nodes_unreachable tocsin"}
- Firing: {span: 03:16:21-03:17:31, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- LayerFault: {span: 03:17:28-03:32:26, node: n3, layer: CACHE}
- Firing: {span: 03:17:58-03:41:35, name: HighErrorRate, labels: {job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:18:13-03:19:14, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- HandBack: {span: 03:18:46, kind: WITHDRAW, choice: 651, lasts: 120}
- HandBack: {span: 03:18:50, kind: PASS_ON, choice: 786, lasts: 300}
- Answer: {span: 03:19:18, choice: 399}
- Chosen: {span: 03:19:18, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:19:25, choice: 795}
- Chosen: {span: 03:19:25, receiver: shop-chat, alert: "HighErrorRate default{team=shop}"}
- HandBack: {span: 03:19:53, kind: PASS_ON, choice: 827, lasts: 180}
- HandBack: {span: 03:20:46, kind: PASS_ON, choice: 706, lasts: 180}
- HandBack: {span: 03:21:37, kind: PASS_ON, choice: 727, lasts: 240}
- Answer: {span: 03:22:06, choice: 241}
- Chosen: {span: 03:22:06, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:24:37, kind: WITHDRAW, choice: 66, lasts: 180}
- HandBack: {span: 03:27:26, kind: CHANGE_DURATION, choice: 304}
- HandBack: {span: 03:31:01, kind: CHANGE_DURATION, choice: 750, lasts: 420}
- Silence: {span: 03:31:18-04:09:39, matchers: [{label: instance, values: [n6:9100]}]}
- Answer: {span: 03:33:43, choice: 696}
- Chosen: {span: 03:33:43, receiver: db-a-phone, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n1, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- DeadMethod: {span: 03:38:23-04:59:23, receiver: ops-a-phone}
- DeadMethod: {span: 03:38:23-04:40:23, receiver: ops-a-call}
- DeadMethod: {span: 03:40:47-05:08:47, receiver: db-lead-phone}
- DeadMethod: {span: 03:40:47-04:17:47, receiver: db-lead-call}
- Answer: {span: 04:00:23, choice: 438}
