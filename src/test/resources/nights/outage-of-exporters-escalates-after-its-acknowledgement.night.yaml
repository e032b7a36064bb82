# an acknowledged alert escalates: web-a-phone gets "escalated nodes_down n2 and others" at 03:41:57 (No acknowledgment after 3 minutes; to web-oncall (web-a))
seed: 1386238
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: test, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 840, every: 840}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 3000, every: 3000}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [{to: [web-oncall], after: 180}, {to: [web-oncall, web-lead], after: 720, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- LostExporter: {span: 03:27:20-03:50:44, node: n6}
- LostExporter: {span: 03:27:20-03:50:44, node: n2}
- LostExporter: {span: 03:27:20-03:50:44, node: n4}
- LostExporter: {span: 03:27:20-03:50:44, node: n5}
- LostExporter: {span: 03:27:20-03:50:44, node: n7}
- Press: {span: 03:34:20, choice: 541}
- Chosen: {span: 03:34:20, receiver: noc, alert: "nodes_down n2 and others"}
- Outage: {span: 03:35:44-03:50:44, nodes: [n6, n4, n5]}
- Answer: {span: 03:37:38, choice: 955}
- Chosen: {span: 03:37:38, receiver: web-a-phone, alert: "nodes_down n2 and others"}
- LayerFault: {span: 03:38:57-03:48:34, node: n1, layer: DATABASE}
