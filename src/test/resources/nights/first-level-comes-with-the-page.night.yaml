# Nobody of a rota can be reached, so the first level goes out with the first message.
seed: 812197
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw3, appTeam: shop}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw3, appTeam: shop}
  - {name: n8, team: db, env: prod, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n11, team: shop, env: prod, place: sw6}
  - {name: n12, team: shop, env: prod, place: sw6}
  - {name: n13, team: db, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw6}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n16, team: db, env: prod, place: sw3}
  - {name: n17, team: db, env: prod, place: sw1}
  - {name: n18, team: shop, env: prod, place: sw6}
  - {name: n19, team: db, env: prod, place: sw6, appTeam: shop}
  - {name: n20, team: db, env: prod, place: sw2}
  - {name: n21, team: shop, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- LaterCall: {span: 03:00:00, person: db-b, after: 120}
- LaterCall: {span: 03:00:00, person: db-lead, after: 180}
- LaterCall: {span: 03:00:00, person: shop-a, after: 120}
- LaterCall: {span: 03:00:00, person: shop-b, after: 480}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 180}
- LaterCall: {span: 03:00:00, person: ops-a, after: 360}
- LaterCall: {span: 03:00:00, person: ops-b, after: 600}
- LaterCall: {span: 03:00:00, person: manager, after: 360}
- Firing: {span: 03:04:41-03:47:20, name: AppServerDown, node: n17, labels: {instance: n17:8004, job: service-8004, severity: critical, team: shop}}
- Takeover: {span: 03:08:54-03:52:30, rota: shop-oncall, person: shop-a}
- Silence: {span: 03:13:55-03:18:06, matchers: [{label: instance, values: [n17:9100]}]}
- DeadMethod: {span: 03:15:46-04:06:46, receiver: db-b-phone}
- DeadMethod: {span: 03:15:46-03:54:46, receiver: db-b-call}
- DeadMethod: {span: 03:17:36-04:32:36, receiver: db-a-phone}
- DeadMethod: {span: 03:23:44-05:01:44, receiver: shop-b-phone}
- DeadMethod: {span: 03:35:43-04:33:43, receiver: manager-phone}
- Outage: {span: 03:37:09-03:42:03, nodes: [n3, n6, n10, n20], prometheus: true}
- Takeover: {span: 03:38:49-03:49:49, rota: oncall, person: ops-a}
- Firing: {span: 03:40:10-04:11:36, name: HighErrorRate, node: n14, labels: {instance: n14:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:45:23-04:02:45, nodes: [n6, n8, n14, n15, n17, n16]}
- Outage: {span: 03:59:23-04:06:23, nodes: [n19], prometheus: true}
- Relabel: {span: 04:03:56, node: n20, team: shop}
