# the guard acts: it releases an alert from 03:47:39 to 03:47:39
seed: 1121632
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- LostExporter: {span: 03:17:58-03:42:06, node: n4}
- LostExporter: {span: 03:17:58-03:42:06, node: n2}
- LostExporter: {span: 03:17:58-03:42:06, node: n1}
- LostExporter: {span: 03:17:58-03:42:06, node: n3}
- Outage: {span: 03:18:04-03:48:06, nodes: [site1]}
- Press: {span: 03:22:28, choice: 429}
- Chosen: {span: 03:22:28, receiver: db-pager, alert: "nodes_down n1 and others"}
- Outage: {span: 03:25:06-03:42:06, nodes: [n4, n2, n1, n3]}
- Restart: {span: 03:39:38}
