# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n14 and others" at 03:09:35 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1408354
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n15, team: shop, env: prod, place: sw10}
  - {name: n18, team: db, env: test, place: sw12}
  - {name: n28, team: web, env: prod, place: sw8}
  - {name: n25, team: shop, env: prod, place: sw5}
  - {name: n30, team: db, env: prod, place: sw12}
  - {name: n19, team: db, env: prod, place: sw7}
  - {name: n27, team: shop, env: prod, place: sw9}
  - {name: n23, team: shop, env: prod, place: sw6}
  - {name: n12, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2040
events:
- Outage: {span: 03:04:00-03:06:37, nodes: [n14]}
- Outage: {span: 03:05:26-03:11:26, nodes: [n15, n18, n28, n25]}
- OutageResponse: {span: 03:08:20, kind: ACKNOWLEDGE, choice: 660}
- Chosen: {span: 03:08:20, receiver: db-chat, alert: "nodes_down n14 and others"}
