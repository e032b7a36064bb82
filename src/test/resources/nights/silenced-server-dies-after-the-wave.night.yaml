# a response covers what was not shown: n1 is dead, and slack does not know from 03:53:45 to 03:55:15
seed: 1416844
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 1860
events:
- Silence: {span: 03:14:02-03:53:45, matchers: [{label: node, values: [n1]}]}
- Silence: {span: 03:24:02-03:33:38, matchers: [{label: alertname, values: [node_failure]}]}
- LostExporter: {span: 03:27:29-04:00:41, node: n2}
- LostExporter: {span: 03:27:29-04:00:41, node: n1}
- LostExporter: {span: 03:27:29-04:00:41, node: n6}
- LostExporter: {span: 03:27:29-04:00:41, node: n5}
- LostExporter: {span: 03:27:29-04:00:41, node: n3}
- Outage: {span: 03:28:29-04:00:51, nodes: [site1]}
- Press: {span: 03:36:29, silences: true, choice: 168}
- Chosen: {span: 03:36:29, receiver: slack, alert: "node_silent n2"}
- Outage: {span: 03:41:41-04:00:41, nodes: [n1]}
