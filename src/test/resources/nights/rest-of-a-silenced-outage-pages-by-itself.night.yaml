# a server of an outage is notified by itself: noc gets "fired node_failure n28" at 03:49:30 (nodes_down n13 and others is over; the alert still stands)
seed: 1345922
installation:
  teams: [db, shop]
  nodes:
  - {name: n23, team: db, env: prod, place: sw1}
  - {name: n32, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw8}
  - {name: n26, team: db, env: prod, place: sw14}
  - {name: n13, team: db, env: prod, place: sw11}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n20, team: db, env: prod, place: sw2}
  - {name: n28, team: db, env: prod, place: sw11}
  - {name: n24, team: db, env: prod, place: sw5}
  - {name: n22, team: shop, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw12}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n29, team: shop, env: prod, place: sw7}
  - {name: n12, team: db, env: prod, place: sw7}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n25, team: db, env: prod, place: sw7}
  - {name: n21, team: shop, env: test, place: sw13}
  - {name: n27, team: db, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw13}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:35:00-13:35:00, receivers: [noc], steps: [{to: [noc], after: 2880, every: 2880}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:46:00-27:43:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- Outage: {span: 03:40:58-03:43:58, nodes: [n23, n32, n9, n26, n13]}
- Outage: {span: 03:41:25-03:50:25, nodes: [n20, n28, n24, n22, n15]}
- Press: {span: 03:46:28, silences: true, choice: 709}
- Chosen: {span: 03:46:28, receiver: pagerduty, alert: "nodes_unreachable switch sw5"}
