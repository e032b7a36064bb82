# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n12 and others" at 03:10:20 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1351985
installation:
  teams: [db, shop]
  nodes:
  - {name: n24, team: shop, env: prod, place: sw6}
  - {name: n15, team: shop, env: prod, place: sw6}
  - {name: n25, team: db, env: prod, place: sw3}
  - {name: n12, team: shop, env: prod, place: sw7}
  - {name: n29, team: shop, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw6}
  - {name: n26, team: db, env: prod, place: sw3}
  - {name: n14, team: shop, env: test, place: sw2}
  - {name: n20, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:36:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4500
events:
- Outage: {span: 03:05:00-03:14:00, nodes: [n24, n15, n25, n12, n29]}
- OutageResponse: {span: 03:06:08, kind: ACKNOWLEDGE, choice: 775}
- Chosen: {span: 03:06:08, receiver: shop-chat, alert: "nodes_down n12 and others"}
