# a step is missed: n11 is dead, and oncall is not called by "oncall after 5m" from 03:19:27 to 03:25:27
seed: 1210625
installation:
  teams: [db, shop]
  nodes:
  - {name: n17, team: db, env: prod, place: sw9}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw11}
  - {name: n22, team: db, env: prod, place: sw8}
  - {name: n23, team: db, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw8}
  - {name: n11, team: shop, env: prod, place: sw9}
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw4}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n16, team: shop, env: prod, place: sw8}
  - {name: n21, team: shop, env: prod, place: sw7}
  - {name: n29, team: db, env: prod, place: sw9}
  - {name: n26, team: db, env: prod, place: sw11}
  - {name: n12, team: shop, env: prod, place: sw4}
  - {name: n10, team: shop, env: test, place: sw4}
  - {name: n19, team: db, env: prod, place: sw8}
  - {name: n30, team: shop, env: prod, place: sw2}
  - {name: n8, team: db, env: prod, place: sw6}
  - {name: n18, team: shop, env: prod, place: sw11}
  - {name: n1, team: shop, env: prod, place: sw4}
  - {name: n13, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw6}
  - {name: n27, team: shop, env: prod, place: sw5}
  - {name: n32, team: shop, env: prod, place: sw7}
  - {name: n3, team: shop, env: prod, place: sw10}
  - {name: n20, team: db, env: prod, place: sw4}
  - {name: n28, team: shop, env: prod, place: sw4}
  - {name: n25, team: shop, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 1500, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- Outage: {span: 03:15:00-03:17:40, nodes: [n17, n5, n7, n15, n22]}
- OutageResponse: {span: 03:16:02, kind: ACKNOWLEDGE, choice: 882}
- Chosen: {span: 03:16:02, receiver: noc, alert: "nodes_down n15 and others"}
- Outage: {span: 03:16:04-03:28:04, nodes: [n11, n2, n9, n31, n24, n16, n21, n29]}
- OutageResponse: {span: 03:17:28, kind: RESOLVE, choice: 562}
- Chosen: {span: 03:17:28, receiver: noc, alert: "nodes_down n15 and others"}
- Outage: {span: 03:18:44-03:25:44, nodes: [n17, n5, n7, n15, n22]}
- Outage: {span: 03:19:07-03:28:07, nodes: [n26, n12, n10, n19, n30, n8, n18, n1]}
