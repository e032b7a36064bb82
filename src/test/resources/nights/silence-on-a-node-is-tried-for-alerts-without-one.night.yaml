# A silence on a node is tried for a cause and a consequence of which neither has a node.
seed: 1733
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: test, place: sw1}
  - {name: n6, team: shop, env: test, place: sw2}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1140, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4080
events:
- LaterCall: {span: 03:00:00, person: db-lead, after: 540}
- LaterCall: {span: 03:00:00, person: ops-a, after: 660}
- DeadMethod: {span: 03:00:00-04:23:00, receiver: ops-a-phone}
- DeadMethod: {span: 03:00:00-04:08:00, receiver: ops-a-call}
- LaterCall: {span: 03:00:00, person: manager, after: 600}
- DeadMethod: {span: 03:09:39-04:13:39, receiver: shop-a-phone}
- Takeover: {span: 03:14:13-03:41:13, rota: shop-oncall, person: shop-b}
- Silence: {span: 03:16:44-03:50:30, matchers: [{label: instance, values: [n7:9100]}]}
- Silence: {span: 03:20:35-04:06:42, matchers: [{label: node, values: [n2, n4, n5, n7]}]}
- Outage: {span: 03:21:05-04:06:02, nodes: [n2, n4, n5, n7], prometheus: true}
- Outage: {span: 03:22:46-03:31:23, nodes: [n1, n3, n6]}
- Firing: {span: 03:23:47-04:13:02, name: AppServerDown, labels: {job: service-8002, severity: critical, team: db}}
- Takeover: {span: 03:38:36-04:16:36, rota: oncall, person: ops-a}
- DeadMethod: {span: 03:42:47-04:40:47, receiver: db-b-phone}
- DeadMethod: {span: 03:54:08-05:33:08, receiver: db-lead-phone}
- DeadMethod: {span: 03:54:08-04:57:08, receiver: db-lead-call}
- Relabel: {span: 04:01:10, node: n2, team: shop}
