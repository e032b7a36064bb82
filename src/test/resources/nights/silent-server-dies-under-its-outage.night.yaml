# A silent server dies under its outage.
seed: 137
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n12, team: db, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw7}
  - {name: n14, team: web, env: prod, place: sw9}
  - {name: n30, team: web, env: prod, place: sw9}
  - {name: n1, team: web, env: test, place: sw3}
  - {name: n15, team: web, env: prod, place: sw1}
  - {name: n20, team: web, env: prod, place: sw5}
  - {name: n25, team: db, env: prod, place: sw6}
  - {name: n4, team: web, env: prod, place: sw3}
  - {name: n32, team: shop, env: prod, place: sw2}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n16, team: web, env: prod, place: sw4}
  - {name: n21, team: web, env: test, place: sw6}
  - {name: n5, team: db, env: prod, place: sw9}
  - {name: n27, team: shop, env: prod, place: sw8}
  - {name: n24, team: web, env: prod, place: sw8}
  - {name: n23, team: web, env: prod, place: sw6}
  - {name: n28, team: web, env: prod, place: sw10}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n19, team: shop, env: prod, place: sw3}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n17, team: web, env: prod, place: sw10}
  - {name: n26, team: shop, env: prod, place: sw7}
  - {name: n22, team: web, env: prod, place: sw6}
  - {name: n29, team: web, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw10}
  - {name: n7, team: db, env: prod, place: sw7}
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n10, team: shop, env: test, place: sw3}
  - {name: n13, team: db, env: prod, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:44:00-09:40:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n12]}
- Outage: {span: 03:05:00-03:07:07, nodes: [n12, n31, n14, n30, n1, n15]}
- OutageResponse: {span: 03:05:59, kind: RESOLVE, choice: 912}
- Outage: {span: 03:06:10-03:12:10, nodes: [n25, n4, n32, n11, n16]}
- Restart: {span: 03:07:15}
- Outage: {span: 03:08:39-03:17:39, nodes: [n24, n23, n28, n8]}
- Outage: {span: 03:08:42-03:15:42, nodes: [n12, n31, n14, n30, n1, n15]}
- LostExporter: {span: 03:09:38-03:28:53, node: n17}
- LostExporter: {span: 03:09:38-03:28:53, node: n5}
- LostExporter: {span: 03:09:38-03:28:53, node: n6}
- LostExporter: {span: 03:09:38-03:28:53, node: n20}
- LostExporter: {span: 03:09:38-03:28:53, node: n13}
- LostExporter: {span: 03:09:38-03:28:53, node: n27}
- LostExporter: {span: 03:09:38-03:28:53, node: n9}
- Outage: {span: 03:09:40-03:42:53, nodes: [site1, n21, n3]}
- Press: {span: 03:10:29, choice: 359, late: 47}
- Chosen: {span: 03:10:29, receiver: db-pager, alert: "nodes_down n12 and others"}
- Press: {span: 03:12:20, silences: true, choice: 983}
- Chosen: {span: 03:12:20, receiver: slack, alert: "nodes_unreachable switch sw9"}
- Outage: {span: 03:15:53-03:28:53, nodes: [n17, n5, n6, n20, n13]}
- Press: {span: 03:19:07, choice: 401, late: 164}
