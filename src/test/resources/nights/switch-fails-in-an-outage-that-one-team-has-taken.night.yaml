# a step is missed: the exporter of n4 is gone, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:10:24 to 03:26:24
seed: 1305122
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}, {to: [web-oncall, web-lead], after: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- LostExporter: {span: 03:04:49-03:29:19, node: n2}
- LostExporter: {span: 03:04:49-03:29:19, node: n3}
- LostExporter: {span: 03:04:49-03:29:19, node: n5}
- LostExporter: {span: 03:04:49-03:29:19, node: n6}
- LostExporter: {span: 03:04:49-03:29:19, node: n4}
- Relabel: {span: 03:10:16, node: n5, team: web}
- Press: {span: 03:11:49, silences: true, choice: 200}
- Chosen: {span: 03:11:49, receiver: web-a-phone, alert: "nodes_down n2 and others"}
- Outage: {span: 03:15:19-03:29:19, nodes: [n2, n3, n6]}
