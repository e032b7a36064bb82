# a server of an outage is notified by itself: web-chat gets "fired node_failure n10" at 03:10:35 (n10 is down: nothing heard since 03:09 UTC, n10:9100 cannot be reached)
seed: 1200757
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n19, team: web, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n10, team: web, env: prod, place: sw1}
  - {name: n7, team: shop, env: prod, place: sw1}
  - {name: n23, team: shop, env: prod, place: sw1}
  - {name: n15, team: web, env: prod, place: sw7}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n22, team: web, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- LostExporter: {span: 03:09:31-03:28:59, node: n22}
- LostExporter: {span: 03:09:31-03:28:59, node: n6}
- LostExporter: {span: 03:09:31-03:28:59, node: n15}
- LostExporter: {span: 03:09:31-03:28:59, node: n18}
- LostExporter: {span: 03:09:31-03:28:59, node: n2}
- Outage: {span: 03:10:00-03:11:25, nodes: [n11, n19, n4, n10, n7]}
- Press: {span: 03:10:28, choice: 273}
- Chosen: {span: 03:10:28, receiver: web-chat, alert: "nodes_down n15 and others"}
