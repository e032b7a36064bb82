# a response covers what was not shown: the exporter of n1 is gone, and pagerduty does not know from 03:10:47 to 03:12:17
seed: 1201857
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n32, team: db, env: prod, place: sw4}
  - {name: n12, team: shop, env: test, place: sw8}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n16, team: shop, env: prod, place: sw4}
  - {name: n1, team: shop, env: prod, place: sw7}
  quorum: []
  rows: []
  windows: []
  handover: 3480
events:
- Outage: {span: 03:04:32-03:06:13, nodes: [n32]}
- LostExporter: {span: 03:05:12-03:24:53, node: n1}
- LostExporter: {span: 03:05:12-03:24:53, node: n16}
- LostExporter: {span: 03:05:12-03:24:53, node: n4}
- LostExporter: {span: 03:05:12-03:24:53, node: n12}
- Press: {span: 03:09:00, silences: true, choice: 657}
- Chosen: {span: 03:09:00, receiver: slack, alert: "nodes_down n1 and others"}
