# an alert escalates while its readings are normal: db-b-call gets "escalated node_failure n32" at 03:25:58 (the earlier contact methods of db-b are not waited for)
seed: 1421992
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n25, team: db, env: prod, place: sw5}
  - {name: n23, team: db, env: prod, place: sw4}
  - {name: n29, team: shop, env: prod, place: sw2}
  - {name: n24, team: shop, env: prod, place: sw3}
  - {name: n32, team: db, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw7}
  - {name: n26, team: db, env: prod, place: sw2}
  - {name: n19, team: shop, env: test, place: sw5}
  - {name: n17, team: db, env: prod, place: sw1}
  - {name: n14, team: shop, env: prod, place: sw1}
  - {name: n30, team: shop, env: prod, place: sw3}
  - {name: n28, team: web, env: prod, place: sw7}
  - {name: n16, team: shop, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 960, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- LaterCall: {span: 03:00:00, person: db-b, after: 480}
- DeadMethod: {span: 03:00:00-04:21:00, receiver: db-b-phone}
- DeadMethod: {span: 03:00:00-03:21:00, receiver: db-b-call}
- Outage: {span: 03:06:00-03:07:47, nodes: [n25, n23, n29, n24, n32, n5, n11]}
- Outage: {span: 03:09:34-03:11:20, nodes: [n25, n23, n29, n24, n32, n5, n11]}
- Outage: {span: 03:12:15-03:14:08, nodes: [n25, n23, n29, n24, n32, n5, n11]}
- Outage: {span: 03:15:02-03:16:39, nodes: [n25, n23, n29, n24, n32, n5, n11]}
- LostExporter: {span: 03:17:23-03:28:07, node: n19}
- LostExporter: {span: 03:17:23-03:28:07, node: n26}
- LostExporter: {span: 03:17:23-03:28:07, node: n14}
- Outage: {span: 03:17:52-03:19:19, nodes: [n25, n23, n29, n24, n32, n5, n11]}
- Press: {span: 03:19:00, choice: 552}
- Chosen: {span: 03:19:00, receiver: slack, alert: "nodes_down n11 and others"}
- Outage: {span: 03:20:53-03:22:23, nodes: [n25, n23, n29, n24, n32, n5, n11]}
