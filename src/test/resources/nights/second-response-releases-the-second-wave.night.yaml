# a server of an outage is notified by itself: shop-chat gets "fired node_failure n10" at 04:31:13 (nodes_down n13 and others no longer explains the alert)
seed: 1401252
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n23, team: db, env: prod, place: sw6}
  - {name: n20, team: db, env: prod, place: sw3}
  - {name: n13, team: db, env: prod, place: sw8}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw10}
  - {name: n10, team: shop, env: prod, place: sw5}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n16, team: db, env: prod, place: sw10}
  - {name: n28, team: db, env: prod, place: sw10}
  - {name: n29, team: db, env: prod, place: sw8}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n22, team: db, env: prod, place: sw6}
  - {name: n7, team: db, env: test, place: sw10}
  - {name: n32, team: shop, env: prod, place: sw6}
  - {name: n11, team: shop, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: n25, team: shop, env: prod, place: sw5}
  - {name: n6, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-27:23:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- Outage: {span: 04:26:00-04:34:00, nodes: [n5, n23, n20, n13, n17]}
- Outage: {span: 04:26:32-04:32:32, nodes: [n9, n10, n21, n19, n16]}
- Answer: {span: 04:30:12, choice: 509}
- Chosen: {span: 04:30:12, receiver: shop-chat, alert: "nodes_down n13 and others"}
- Press: {span: 04:31:13, choice: 233}
- Chosen: {span: 04:31:13, receiver: slack, alert: "nodes_down n13 and others"}
