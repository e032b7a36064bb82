# A proxy was acknowledged with a lost quorum. Another likely cause appears while it waits after that repair.
seed: 813504
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw9}
  - {name: n3, team: db, env: test, place: sw5}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw8}
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n7, team: shop, env: test, place: sw8}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw4}
  - {name: n11, team: shop, env: prod, place: sw7}
  - {name: n12, team: db, env: prod, place: sw8}
  - {name: n13, team: db, env: prod, place: sw7, appTeam: shop}
  - {name: n14, team: shop, env: prod, place: sw9}
  - {name: n15, team: shop, env: prod, place: sw7}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw1}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n2]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LaterCall: {span: 03:00:00, person: db-a, after: 240}
- LaterCall: {span: 03:00:00, person: shop-a, after: 180}
- LaterCall: {span: 03:00:00, person: shop-b, after: 540}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 600}
- LaterCall: {span: 03:00:00, person: ops-a, after: 240}
- LaterCall: {span: 03:00:00, person: ops-b, after: 360}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- LateClock: {span: 03:00:00, millis: 482}
- DeadMethod: {span: 03:03:01-03:40:01, receiver: shop-a-phone}
- Silence: {span: 03:18:52-03:24:54, matchers: [{label: node, values: [n18, n11]}]}
- Outage: {span: 03:19:22-03:21:49, nodes: [n18, n11]}
- Silence: {span: 03:19:37-03:21:36, matchers: [{label: node, values: [n10, n9, n7, n15]}]}
- LayerFault: {span: 03:19:39-03:44:22, node: n2, layer: DATABASE}
- LayerFault: {span: 03:19:53-03:21:00, node: n2, layer: DISK}
- Outage: {span: 03:20:07-03:21:49, nodes: [n10, n9, n7, n15], prometheus: true}
- Press: {span: 03:21:59, choice: 139, late: 83}
- LayerFault: {span: 03:22:16-03:23:15, node: n2, layer: DISK}
- LayerFault: {span: 03:22:39-03:44:20, node: n4, layer: PROXY}
- Firing: {span: 03:22:47-03:28:49, name: HighErrorRate, node: n18, labels: {instance: n18:8001, job: service-8001, severity: warning, team: shop}}
- Firing: {span: 03:22:57-03:28:49, name: HighErrorRate, node: n7, labels: {instance: n7:8004, job: service-8004, severity: critical, team: shop}}
- Answer: {span: 03:23:05, choice: 327}
- Chosen: {span: 03:23:05, receiver: db-chat, alert: "postgresql_down n2/pg_up{depends_on=n1, env=prod, instance=n2:9100, job=node, switch=sw9}"}
- LayerFault: {span: 03:24:54-03:25:48, node: n2, layer: DISK}
- Outage: {span: 03:25:34-03:42:04, nodes: [site2, site1, n1, n2]}
- LayerFault: {span: 03:26:51-03:27:43, node: n2, layer: DISK}
- LayerFault: {span: 03:28:35-03:44:39, node: n2, layer: DISK}
- Press: {span: 03:28:45, choice: 686}
- Chosen: {span: 03:28:45, receiver: db-chat, alert: "quorum_lost default"}
- LayerFault: {span: 03:30:05-03:44:34, node: n1, layer: DATABASE}
- DeadMethod: {span: 03:30:12-04:32:12, receiver: ops-b-phone}
- DeadMethod: {span: 03:38:23-04:38:23, receiver: db-b-phone}
- DeadMethod: {span: 03:48:09-05:23:09, receiver: shop-b-phone}
- DeadMethod: {span: 03:48:09-04:23:09, receiver: shop-b-call}
