# somebody off the route is informed: ops-a-phone gets "resolved haproxy_backend_down n26/haproxy_backend_up{backend=shop, env=prod, instance=n26:9100, job=node, switch=sw4}" at 03:26:40 (back to normal)
seed: 1346568
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n27, team: web, env: prod, place: sw7}
  - {name: n32, team: db, env: test, place: sw5}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n26, team: db, env: prod, place: sw4}
  - {name: n24, team: web, env: prod, place: sw1}
  - {name: n13, team: db, env: prod, place: sw6}
  - {name: n30, team: db, env: prod, place: sw6}
  - {name: n2, team: web, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw2}
  - {name: n29, team: shop, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n1, team: shop, env: prod, place: sw9}
  - {name: n12, team: shop, env: test, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw8}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n20, team: db, env: prod, place: sw9}
  - {name: n6, team: web, env: prod, place: sw6}
  - {name: n16, team: db, env: test, place: sw2}
  - {name: n28, team: web, env: test, place: sw6}
  - {name: n23, team: db, env: prod, place: sw7}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n22, team: db, env: prod, place: sw1}
  - {name: n8, team: shop, env: test, place: sw8}
  - {name: n18, team: web, env: prod, place: sw7}
  - {name: n17, team: web, env: prod, place: sw7}
  - {name: n19, team: web, env: prod, place: sw2}
  - {name: n21, team: shop, env: prod, place: sw6}
  - {name: n15, team: web, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw3}
  - {name: n14, team: shop, env: prod, place: sw6}
  - {name: n31, team: db, env: prod, place: sw4}
  - {name: n25, team: shop, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:27:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 300, every: 300}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-13:27:00, receivers: [noc], steps: [{to: [noc], after: 2760, every: 2760}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:25:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:07:00-03:08:31, nodes: [n27, n32, n4, n26, n24, n13]}
- Outage: {span: 03:09:58-03:11:14, nodes: [n27, n32, n4, n26, n24, n13]}
- LayerFault: {span: 03:11:17-03:26:40, node: n26, layer: PROXY}
- Outage: {span: 03:12:30-03:26:36, nodes: [site1, n30, n29]}
- Outage: {span: 03:13:07-03:14:17, nodes: [n27, n32, n4, n26, n24, n13]}
- Outage: {span: 03:19:07-03:21:47, nodes: [n27, n32, n4, n26, n24, n13]}
- OutageResponse: {span: 03:20:22, kind: ACKNOWLEDGE, choice: 185}
- Chosen: {span: 03:20:22, receiver: db-a-phone, alert: "nodes_down n13 and others"}
- OutageResponse: {span: 03:21:58, kind: RESOLVE, choice: 996}
- Chosen: {span: 03:21:58, receiver: db-chat, alert: "nodes_down n13 and others"}
- Outage: {span: 03:23:37-03:28:37, nodes: [n20, n6]}
- Outage: {span: 03:23:54-03:32:54, nodes: [n27, n32, n4]}
- Outage: {span: 03:25:05-03:31:05, nodes: [n2, n10]}
