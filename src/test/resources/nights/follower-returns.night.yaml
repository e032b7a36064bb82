# A follower returns after its resolution.
seed: 2768
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: test, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-09:40:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:37:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:37:00-13:37:00, receivers: [noc], steps: [{to: [noc], after: 3420, every: 3420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 480}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- Outage: {span: 03:21:56-03:56:02, nodes: [n3]}
- Silence: {span: 03:22:19-03:26:02, matchers: [{label: node, values: [n3]}]}
- LayerFault: {span: 03:23:12-03:46:28, node: n3, layer: PROXY}
- LayerFault: {span: 03:23:31-03:46:12, node: n3, layer: DISK}
- LayerFault: {span: 03:23:31-03:25:09, node: n4, layer: PROXY}
- LayerFault: {span: 03:23:46-03:41:02, node: n2, layer: DISK}
- Answer: {span: 03:23:48, choice: 985}
- LayerFault: {span: 03:24:03-03:54:00, node: n4, layer: PROBE}
- LayerFault: {span: 03:24:04-03:42:46, node: n4, layer: DISK}
- LayerFault: {span: 03:24:10-03:41:24, node: n1, layer: DISK}
- LayerFault: {span: 03:24:15-03:41:15, node: n4, layer: CACHE}
- LayerFault: {span: 03:24:23-03:44:29, node: n1, layer: CACHE}
- HandBack: {span: 03:25:22, kind: PASS_ON, choice: 558, lasts: 360}
- Answer: {span: 03:26:05, choice: 670}
- HandBack: {span: 03:26:05, kind: PASS_ON, choice: 947, lasts: 360}
- Chosen: {span: 03:26:05, receiver: web-chat, alert: "node_failure n3"}
- LayerFault: {span: 03:26:19-03:27:35, node: n4, layer: PROXY}
- Outage: {span: 03:26:31-03:42:51, nodes: [site1]}
- LayerFault: {span: 03:28:19-03:41:24, node: n4, layer: PROXY}
- LayerFault: {span: 03:28:46-03:41:22, node: n2, layer: PROXY}
- Answer: {span: 03:29:34, choice: 781}
- Chosen: {span: 03:29:34, receiver: web-chat, alert: "node_failure n3"}
- HandBack: {span: 03:29:47, kind: CHANGE_DURATION, choice: 705, lasts: 60}
- Press: {span: 03:30:35, choice: 53}
- Chosen: {span: 03:30:35, receiver: shop-chat, alert: "disk_usage n4/prod,n4:9100,node,/srv,sw3"}
- HandBack: {span: 03:31:23, kind: WITHDRAW, choice: 58, lasts: 60}
- Outage: {span: 03:31:33-03:32:45, nodes: [n2], prometheus: true}
- HandBack: {span: 03:31:38, kind: WITHDRAW, choice: 106, lasts: 300}
- Answer: {span: 03:32:24, choice: 407}
- Chosen: {span: 03:32:24, receiver: shop-chat, alert: "disk_usage n4/prod,n4:9100,node,/srv,sw3"}
- HandBack: {span: 03:35:28, kind: WITHDRAW, choice: 844, lasts: 120}
- HandBack: {span: 03:36:23, kind: WITHDRAW, choice: 825, lasts: 120}
- HandBack: {span: 03:37:06, kind: WITHDRAW, choice: 661, lasts: 420}
