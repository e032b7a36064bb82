# a server of an outage is notified by itself: shop-chat gets "fired node_failure n21" at 03:11:55 (n21 is down: nothing heard since 03:11 UTC, n21:9100 cannot be reached)
seed: 1410568
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n13, team: db, env: prod, place: sw6}
  - {name: n24, team: shop, env: prod, place: sw5}
  - {name: n21, team: shop, env: prod, place: sw1}
  - {name: n29, team: shop, env: prod, place: sw4}
  - {name: n25, team: db, env: prod, place: sw6}
  - {name: n26, team: shop, env: prod, place: sw6}
  - {name: n28, team: db, env: prod, place: sw1}
  - {name: n9, team: web, env: prod, place: sw4}
  - {name: n16, team: shop, env: prod, place: sw8}
  - {name: n18, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-27:34:00, receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-27:34:00, receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- LostExporter: {span: 03:10:07-03:29:06, node: n18}
- LostExporter: {span: 03:10:07-03:29:06, node: n28}
- LostExporter: {span: 03:10:07-03:29:06, node: n26}
- LostExporter: {span: 03:10:07-03:29:06, node: n16}
- LostExporter: {span: 03:10:07-03:29:06, node: n9}
- Outage: {span: 03:11:20-03:12:49, nodes: [n13, n24, n21, n29, n25]}
- Answer: {span: 03:11:26, choice: 213}
- Chosen: {span: 03:11:26, receiver: shop-chat, alert: "nodes_down n16 and others"}
