# the resolution of the outage has to say that n4 is not back
seed: 1332917
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:30:00-27:25:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- LostExporter: {span: 03:17:54-03:33:25, node: n4}
- LostExporter: {span: 03:17:54-03:33:25, node: n2}
- LostExporter: {span: 03:17:54-03:33:25, node: n1}
- LostExporter: {span: 03:17:54-03:33:25, node: n5}
- Outage: {span: 03:18:17-03:40:25, nodes: [site1]}
- Outage: {span: 03:20:25-03:55:25, nodes: [n4]}
- Press: {span: 03:21:40, choice: 627, late: 106}
- Chosen: {span: 03:21:40, receiver: pagerduty, alert: "nodes_down n1 and others"}
