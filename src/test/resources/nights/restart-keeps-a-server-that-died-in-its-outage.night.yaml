# a step is missed: n1 is dead, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:25:37 to 03:41:37
seed: 1300307
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw4}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:56:00-27:53:00, receivers: [db-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:56:00-27:53:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- LostExporter: {span: 03:12:05-03:45:02, node: n15}
- LostExporter: {span: 03:12:05-03:45:02, node: n11}
- LostExporter: {span: 03:12:05-03:45:02, node: n1}
- LostExporter: {span: 03:12:05-03:45:02, node: n14}
- LostExporter: {span: 03:12:05-03:45:02, node: n2}
- Press: {span: 03:15:17, choice: 486}
- Chosen: {span: 03:15:17, receiver: db-chat, alert: "nodes_down n1 and others"}
- Outage: {span: 03:25:02-03:45:02, nodes: [n15, n1]}
- Restart: {span: 03:31:22}
