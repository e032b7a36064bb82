# The open incident of a site must not stand for servers that are only grouped with its likely cause.
seed: 1434508
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw6}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: test, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw3}
  - {name: n18, team: shop, env: test, place: sw6}
  - {name: n19, team: shop, env: test, place: sw2}
  - {name: n20, team: shop, env: test, place: sw6}
  - {name: n21, team: db, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:29:00-04:17:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 1080}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, n1]}
- DeadMethod: {span: 03:00:00-03:39:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:20:00, receiver: db-b-phone}
- LaterCall: {span: 03:00:00, person: shop-a, after: 360}
- LaterCall: {span: 03:00:00, person: shop-b, after: 300}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 420}
- LaterCall: {span: 03:00:00, person: ops-a, after: 660}
- DeadMethod: {span: 03:00:00-03:54:00, receiver: ops-a-phone}
- DeadMethod: {span: 03:00:00-04:10:00, receiver: ops-a-call}
- LaterCall: {span: 03:00:00, person: manager, after: 420}
- Silence: {span: 03:03:57-03:14:30, matchers: [{label: node, values: [n5, n12, n10, n20, n9]}]}
- Outage: {span: 03:04:27-03:12:10, nodes: [n5, n12, n10, n20, n9]}
- LayerFault: {span: 03:05:13-03:38:52, node: n4, layer: PROBE}
- Answer: {span: 03:05:17, choice: 224}
- Chosen: {span: 03:05:17, receiver: pagerduty, alert: "component_unhealthy n4/site{depends_on=n3,n1, env=prod, instance=n4:9100, job=node, switch=sw6}"}
- LayerFault: {span: 03:05:54-03:25:35, node: n1, layer: PROXY}
- LayerFault: {span: 03:06:17-03:25:19, node: n3, layer: PROXY}
- LayerFault: {span: 03:06:22-03:25:29, node: n2, layer: DISK}
- Answer: {span: 03:07:43, choice: 229}
- Chosen: {span: 03:07:43, receiver: ops-b-phone, alert: "disk_usage n2/n3,prod,n2:9100,node,/srv,sw4"}
- Answer: {span: 03:09:03, choice: 412}
- Chosen: {span: 03:09:03, receiver: slack, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw1}"}
- Answer: {span: 03:09:17, choice: 453}
- Chosen: {span: 03:09:17, receiver: slack, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, depends_on=n3, env=prod, instance=n3:9100, job=node, switch=sw3}"}
- Answer: {span: 03:09:31, choice: 238}
- HandBack: {span: 03:11:19, kind: CHANGE_DURATION, choice: 864, lasts: 300}
- Outage: {span: 03:16:27-03:24:27, nodes: [n15, n14, n1, n17, n7], prometheus: true}
- HandBack: {span: 03:17:19, kind: WITHDRAW, choice: 105, lasts: 60}
- HandBack: {span: 03:17:46, kind: CHANGE_DURATION, choice: 883, lasts: 420}
- HandBack: {span: 03:18:51, kind: PASS_ON, choice: 589, lasts: 360}
- HandBack: {span: 03:20:30, kind: WITHDRAW, choice: 336, lasts: 120}
- Answer: {span: 03:23:51, choice: 76}
- Chosen: {span: 03:23:51, receiver: ops-b-phone, alert: "node_failure n1"}
- DeadMethod: {span: 03:26:15-03:49:15, receiver: ops-b-phone}
- HandBack: {span: 03:26:26, kind: CHANGE_DURATION, choice: 418, lasts: 360}
- DeadMethod: {span: 03:29:04-04:08:04, receiver: shop-lead-phone}
- DeadMethod: {span: 03:29:04-03:59:04, receiver: shop-lead-call}
- Takeover: {span: 03:32:36-03:38:36, rota: db-oncall, person: db-a}
- Outage: {span: 03:36:12-04:06:06, nodes: [n15]}
- Press: {span: 03:37:03, silences: true, choice: 246}
- Chosen: {span: 03:37:03, receiver: slack, alert: "node_failure n15"}
- Answer: {span: 03:39:46, choice: 691}
- Chosen: {span: 03:39:46, receiver: slack, alert: "node_failure n15"}
