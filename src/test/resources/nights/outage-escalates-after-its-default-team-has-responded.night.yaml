# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n21 and others" at 03:14:13 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1342952
installation:
  teams: [db, shop]
  nodes:
  - {name: n27, team: db, env: prod, place: sw2}
  - {name: n13, team: db, env: prod, place: sw1}
  - {name: n1, team: db, env: prod, place: sw8}
  - {name: n22, team: db, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw7}
  - {name: n24, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw4}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw4}
  - {name: n17, team: shop, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw8}
  - {name: n32, team: db, env: test, place: sw1}
  - {name: n23, team: db, env: prod, place: sw7}
  - {name: n12, team: db, env: test, place: sw7}
  - {name: n14, team: db, env: prod, place: sw7}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:37:00, receivers: [shop-chat], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- Outage: {span: 03:07:00-03:14:00, nodes: [n27, n13, n22, n5]}
- Outage: {span: 03:08:38-03:15:38, nodes: [n9, n24, n3, n6, n21]}
- Answer: {span: 03:09:06, choice: 389}
- Chosen: {span: 03:09:06, receiver: db-chat, alert: "nodes_unreachable switch sw1"}
- Press: {span: 03:09:40, choice: 7}
- Chosen: {span: 03:09:40, receiver: shop-chat, alert: "nodes_down n21 and others"}
