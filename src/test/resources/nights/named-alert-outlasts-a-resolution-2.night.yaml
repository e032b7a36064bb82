# An alert resolves while another one that its messages have named still fails.
seed: 3405
installation:
  teams: [db, shop]
  nodes:
  - {name: n13, team: db, env: prod, place: sw7}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw10}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw8}
  - {name: n29, team: db, env: prod, place: sw9}
  - {name: n17, team: db, env: prod, place: sw6}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n32, team: db, env: prod, place: sw5}
  - {name: n31, team: db, env: prod, place: sw3}
  - {name: n22, team: shop, env: test, place: sw8}
  - {name: n28, team: db, env: prod, place: sw2}
  - {name: n26, team: db, env: prod, place: sw7}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw2}
  - {name: n23, team: shop, env: prod, place: sw5}
  - {name: n7, team: db, env: prod, place: sw8}
  - {name: n12, team: shop, env: prod, place: sw6}
  - {name: n30, team: shop, env: prod, place: sw4}
  - {name: n25, team: shop, env: prod, place: sw9}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n1, team: db, env: prod, place: sw6}
  - {name: n16, team: db, env: prod, place: sw7}
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n11, team: shop, env: test, place: sw7}
  - {name: n9, team: shop, env: prod, place: sw1}
  - {name: n10, team: shop, env: prod, place: sw8}
  - {name: n14, team: shop, env: test, place: sw10}
  - {name: n3, team: db, env: test, place: sw8}
  - {name: n19, team: db, env: prod, place: sw8}
  - {name: n27, team: shop, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- Outage: {span: 03:16:00-03:17:44, nodes: [n13, n18, n20, n2, n4]}
- Outage: {span: 03:18:45-03:20:06, nodes: [n13, n18, n20, n2, n4]}
- Outage: {span: 03:21:13-03:22:32, nodes: [n13, n18, n20, n2, n4]}
- Outage: {span: 03:23:56-03:25:38, nodes: [n13, n18, n20, n2, n4]}
- Outage: {span: 03:26:46-03:28:36, nodes: [n13, n18, n20, n2, n4]}
- OutageResponse: {span: 03:28:03, kind: ACKNOWLEDGE_FOR_A_TEAM, choice: 384}
- Chosen: {span: 03:28:03, receiver: db-a-phone, alert: "nodes_down n13 and others"}
- OutageResponse: {span: 03:30:04, kind: ACKNOWLEDGE, choice: 782}
- Chosen: {span: 03:30:04, receiver: db-a-phone, alert: "nodes_down n13 and others"}
- Restart: {span: 03:31:24}
- Outage: {span: 03:31:32-03:41:32, nodes: [n13]}
- Outage: {span: 03:31:57-03:43:57, nodes: [n23, n7, n12, n30, n25, n15, n24]}
