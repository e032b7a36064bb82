# Nobody in a rota can be reached, so its steps are taken as the alert fires. None is left for its usual time.
seed: 820202
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw4}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n6, team: web, env: prod, place: sw1, appTeam: shop}
  - {name: n7, team: shop, env: prod, place: sw6}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n9, team: web, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: web, env: prod, place: sw4}
  - {name: n13, team: web, env: prod, place: sw3}
  - {name: n14, team: web, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:20:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 04:07:00-27:58:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:07:00-27:58:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 960, every: 780}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:58:00-04:07:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:26:00-03:58:00, receivers: [web-chat], steps: [{to: [web-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:58:00-13:58:00, receivers: [noc], steps: [{to: [noc], after: 1980, every: 1980}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, unknown]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, unknown]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4, n4]}
- LaterCall: {span: 03:00:00, person: db-a, after: 600}
- DeadMethod: {span: 03:00:00-04:07:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: db-a-call}
- LaterCall: {span: 03:00:00, person: db-b, after: 180}
- LaterCall: {span: 03:00:00, person: web-a, after: 300}
- LaterCall: {span: 03:00:00, person: web-b, after: 540}
- LaterCall: {span: 03:00:00, person: web-lead, after: 600}
- LaterCall: {span: 03:00:00, person: ops-b, after: 300}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n11]}
- Firing: {span: 03:05:41-03:15:37, name: HighErrorRate, node: n15, labels: {instance: n15:8004, job: service-8004, severity: critical, team: db}}
- Silence: {span: 03:08:09-03:50:02, matchers: [{label: node, values: [n2]}]}
- Outage: {span: 03:08:39-03:46:18, nodes: [n2]}
- Outage: {span: 03:08:39-03:33:07, nodes: [n11, n15, n1, n9, n8], prometheus: true}
- LayerFault: {span: 03:09:00-03:15:19, node: n1, layer: PROBE}
- LayerFault: {span: 03:09:31-03:15:28, node: n1, layer: CACHE}
- LayerFault: {span: 03:10:34-03:20:05, node: n3, layer: DISK}
- Answer: {span: 03:11:05, choice: 254, lasts: 240}
- Chosen: {span: 03:11:05, receiver: db-chat, alert: "HighErrorRate n15{team=db}"}
- LayerFault: {span: 03:11:06-03:15:28, node: n3, layer: PROXY}
- Firing: {span: 03:14:57-03:40:07, name: HighErrorRate, node: n8, labels: {instance: n8:8003, job: service-8003, severity: critical, team: shop}}
- Press: {span: 03:15:22, choice: 616}
- Chosen: {span: 03:15:22, receiver: ops-a-phone, alert: "nodes_down n1 and others"}
- DeadMethod: {span: 03:21:58-04:15:58, receiver: ops-a-phone}
- DeadMethod: {span: 03:23:27-04:11:27, receiver: db-b-phone}
- DeadMethod: {span: 03:23:27-04:40:27, receiver: db-b-call}
- DeadMethod: {span: 03:26:34-04:07:34, receiver: shop-b-phone}
- DeadMethod: {span: 03:30:30-05:04:30, receiver: shop-a-phone}
- Takeover: {span: 03:41:26-03:43:26, rota: oncall, person: ops-b}
- Outage: {span: 03:46:43-04:34:58, nodes: [site1]}
- Outage: {span: 03:47:07-04:26:58, nodes: [n11]}
- DeadMethod: {span: 03:49:06-04:11:06, receiver: manager-phone}
- Takeover: {span: 03:53:54-04:24:54, rota: web-oncall, person: web-b}
