# a step is missed: the exporter of n5 is gone, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:10:24 to 03:26:24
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
  rows: []
  windows: []
  handover: 1800
events:
- LostExporter: {span: 03:04:49-03:29:19, node: n2}
- LostExporter: {span: 03:04:49-03:29:19, node: n3}
- LostExporter: {span: 03:04:49-03:29:19, node: n5}
- LostExporter: {span: 03:04:49-03:29:19, node: n6}
- LostExporter: {span: 03:04:49-03:29:19, node: n4}
- Outage: {span: 03:15:19-03:29:19, nodes: [n2, n3, n6]}
