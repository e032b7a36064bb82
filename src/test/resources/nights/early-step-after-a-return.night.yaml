# A problem returns, nobody on its route can be reached, and a step of a row with hours is taken early. It must be taken only once.
seed: 813307
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n2, team: web, env: prod, place: sw4, appTeam: web}
  - {name: n3, team: web, env: prod, place: sw9}
  - {name: n4, team: shop, env: prod, place: sw6}
  - {name: n5, team: shop, env: test, place: sw5}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n7, team: web, env: prod, place: sw6}
  - {name: n8, team: web, env: test, place: sw2}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n10, team: web, env: prod, place: sw2, appTeam: db}
  - {name: n11, team: db, env: prod, place: sw1}
  - {name: n12, team: web, env: prod, place: sw8}
  - {name: n13, team: web, env: prod, place: sw8}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw6, appTeam: web}
  - {name: n17, team: shop, env: test, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:34:00-27:28:00, receivers: [db-chat], steps: [{to: [db-chat], after: 300, every: 300}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:34:00-27:28:00, receivers: [noc], steps: [{to: [noc], after: 1920, every: 1920}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-03:34:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:34:00-27:28:00, receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:28:00-03:34:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2, unknown]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, n3]}
- LaterCall: {span: 03:00:00, person: db-a, after: 660}
- LaterCall: {span: 03:00:00, person: db-b, after: 300}
- LaterCall: {span: 03:00:00, person: shop-b, after: 540}
- LaterCall: {span: 03:00:00, person: web-a, after: 240}
- DeadMethod: {span: 03:00:00-04:10:00, receiver: web-a-phone}
- DeadMethod: {span: 03:00:00-04:17:00, receiver: web-a-call}
- LaterCall: {span: 03:00:00, person: web-b, after: 420}
- DeadMethod: {span: 03:00:00-04:09:00, receiver: web-b-phone}
- DeadMethod: {span: 03:00:00-04:36:00, receiver: web-b-call}
- LaterCall: {span: 03:00:00, person: manager, after: 480}
- DeadMethod: {span: 03:01:22-04:37:22, receiver: db-lead-phone}
- DeadMethod: {span: 03:08:27-04:15:27, receiver: ops-b-phone}
- Silence: {span: 03:13:26-03:19:03, matchers: [{label: node, values: [n13, n11, n2, n5, n4, n1]}]}
- Outage: {span: 03:13:56-03:18:43, nodes: [n13, n11, n2, n5, n4, n1]}
- Restart: {span: 03:15:46}
- Silence: {span: 03:19:01-03:20:13, matchers: [{label: alertname, values: [InstanceDown]}]}
- Answer: {span: 03:20:03, choice: 557}
- Outage: {span: 03:21:56-03:34:56, nodes: [n15], prometheus: true}
- Takeover: {span: 03:23:35-03:39:12, rota: oncall, person: ops-a}
- Answer: {span: 03:23:42, choice: 509}
- Chosen: {span: 03:23:42, receiver: noc, alert: "node_failure n15"}
- DeadMethod: {span: 03:24:50-03:45:50, receiver: ops-a-phone}
- Firing: {span: 03:25:30-03:41:56, name: AppServerDown, node: n15, labels: {instance: n15:8003, job: service-8003, severity: critical, team: db}}
- DeadMethod: {span: 03:28:19-04:57:19, receiver: shop-a-phone}
- Silence: {span: 03:30:39-04:07:22, matchers: [{label: instance, values: [n4:9100]}]}
- Answer: {span: 03:33:24, choice: 657}
- LayerFault: {span: 03:35:42-03:42:11, node: n4, layer: PROXY}
- LayerFault: {span: 03:35:46-03:41:17, node: n2, layer: DISK}
- LayerFault: {span: 03:36:06-03:37:43, node: n2, layer: PROXY}
- Restart: {span: 03:36:12}
- Press: {span: 03:39:13, silences: true, choice: 65}
- Chosen: {span: 03:39:13, receiver: noc, alert: "AppServerDown n15{team=db}"}
- LayerFault: {span: 03:39:15-03:40:50, node: n2, layer: PROXY}
- Firing: {span: 03:40:46-03:42:03, name: AppServerDown, node: n18, labels: {instance: n18:8004, job: service-8004, severity: critical, team: web}}
- LayerFault: {span: 03:41:32-03:42:51, node: n2, layer: PROXY}
- LayerFault: {span: 03:49:11-03:50:12, node: n4, layer: CACHE}
