# A switch that was passed to a colleague returns below a wider cause, of which the colleague is told.
seed: 811242
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw3, appTeam: shop}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw5}
  - {name: n5, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n6, team: db, env: test, place: sw1}
  - {name: n7, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: n8, team: db, env: prod, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n11, team: shop, env: prod, place: sw4}
  - {name: n12, team: shop, env: prod, place: sw2}
  - {name: n13, team: shop, env: prod, place: sw3}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: db, env: test, place: sw6}
  - {name: n16, team: shop, env: prod, place: sw5}
  - {name: n17, team: shop, env: test, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw4}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1020, every: 600}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 1140, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4080
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, unknown]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Silence: {span: 03:12:12-03:39:44, matchers: [{label: node, values: [n18, n10]}]}
- Outage: {span: 03:12:42-03:40:00, nodes: [n18, n10], prometheus: true}
- Outage: {span: 03:12:55-03:40:00, nodes: [n3, n5, n7, n2, n17]}
- LayerFault: {span: 03:13:13-03:23:43, node: n3, layer: CACHE}
- LayerFault: {span: 03:13:28-03:35:58, node: n1, layer: PROXY}
- LayerFault: {span: 03:13:30-03:26:18, node: n1, layer: CACHE}
- Outage: {span: 03:14:13-03:26:35, nodes: [site1]}
- Answer: {span: 03:14:16, choice: 810}
- Chosen: {span: 03:14:16, receiver: db-pager, alert: "nodes_unreachable switch sw1"}
- Answer: {span: 03:14:28, choice: 174}
- Chosen: {span: 03:14:28, receiver: noc, alert: "node_failure n2"}
- Edit: {span: 03:14:44, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1020, every: 600}], groupWait: 120, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 1260}], groupWait: 30, groupBy: "", unless: []}]}
- LayerFault: {span: 03:14:47-03:23:47, node: n4, layer: PROXY}
- Firing: {span: 03:14:48-03:23:44, name: AppServerDown, node: n10, labels: {instance: n10:8003, job: service-8003, severity: warning, team: shop}}
- Outage: {span: 03:14:50-03:27:51, nodes: [n9]}
- LayerFault: {span: 03:14:57-03:24:02, node: n3, layer: PROBE}
- Answer: {span: 03:15:03, choice: 844}
- Chosen: {span: 03:15:03, receiver: shop-a-phone, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n4, env=prod, instance=n1:9100, job=node, switch=sw3}"}
- Answer: {span: 03:16:38, choice: 433}
- Chosen: {span: 03:16:38, receiver: db-chat, alert: "nodes_down n2 and others"}
- Answer: {span: 03:17:11, choice: 768}
- Chosen: {span: 03:17:11, receiver: shop-pager, alert: "node_failure n2"}
- Answer: {span: 03:18:02, choice: 97}
- Chosen: {span: 03:18:02, receiver: shop-chat, alert: "nodes_unreachable switch sw2"}
- Answer: {span: 03:18:05, choice: 359}
- Chosen: {span: 03:18:05, receiver: db-chat, alert: "nodes_down n2 and others"}
- Answer: {span: 03:19:36, choice: 729}
- Chosen: {span: 03:19:36, receiver: db-chat, alert: "node_failure n3"}
- Answer: {span: 03:19:41, choice: 983}
- Chosen: {span: 03:19:41, receiver: db-chat, alert: "nodes_down n2 and others"}
- Answer: {span: 03:20:01, choice: 83}
- Chosen: {span: 03:20:01, receiver: shop-a-phone, alert: "node_failure n7"}
- LostExporter: {span: 03:20:22-03:40:34, node: n6}
- LostExporter: {span: 03:20:22-03:40:34, node: n8}
- LostExporter: {span: 03:20:22-03:40:34, node: n15}
- LostExporter: {span: 03:20:22-03:40:34, node: n12}
- LostExporter: {span: 03:20:22-03:40:34, node: n16}
- LostExporter: {span: 03:20:22-03:40:34, node: n13}
- HandBack: {span: 03:21:05, kind: WITHDRAW, choice: 137, lasts: 60}
- HandBack: {span: 03:22:02, kind: WITHDRAW, choice: 480, lasts: 360}
- Answer: {span: 03:22:17, choice: 233}
- Chosen: {span: 03:22:17, receiver: noc, alert: "node_silent n13"}
- Answer: {span: 03:24:02, choice: 815}
- Chosen: {span: 03:24:02, receiver: ops-a-phone, alert: "nodes_down n2 and others"}
- HandBack: {span: 03:25:06, kind: PASS_ON, choice: 412, lasts: 120}
- HandBack: {span: 03:28:50, kind: PASS_ON, choice: 420, lasts: 120}
- HandBack: {span: 03:29:10, kind: PASS_ON, choice: 807, lasts: 120}
- HandBack: {span: 03:29:15, kind: WITHDRAW, choice: 300, lasts: 240}
- HandBack: {span: 03:29:30, kind: CHANGE_DURATION, choice: 62, lasts: 360}
- Outage: {span: 03:31:34-03:40:34, nodes: [n6, n8, n15, n12, n16, n13]}
- HandBack: {span: 03:34:26, kind: PASS_ON, choice: 451, lasts: 360}
- Answer: {span: 03:36:24, choice: 640}
- Chosen: {span: 03:36:24, receiver: db-pager, alert: "nodes_unreachable switch sw1"}
- Answer: {span: 03:38:19, choice: 832}
- Restart: {span: 03:38:19}
- Chosen: {span: 03:38:19, receiver: shop-chat, alert: "node_silent n12"}
- HandBack: {span: 03:42:03, kind: WITHDRAW, choice: 399, lasts: 120}
