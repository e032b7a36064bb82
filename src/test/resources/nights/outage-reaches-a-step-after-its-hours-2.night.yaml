# a call is not due: db-b-phone gets "fired nodes_down n18 and others" at 03:43:54 (7 of 14 servers went down at 03:39 UTC: n18, n19, n23 and 4 more (you are notified because it causes alerts that are routed to you))
seed: 1344894
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw8}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw9}
  - {name: n20, team: shop, env: prod, place: sw1}
  - {name: n18, team: db, env: prod, place: sw10}
  - {name: n9, team: shop, env: test, place: sw6}
  - {name: n3, team: shop, env: test, place: sw2}
  - {name: n28, team: shop, env: prod, place: sw7}
  - {name: n23, team: shop, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw10}
  - {name: n19, team: db, env: prod, place: sw6}
  - {name: n14, team: shop, env: prod, place: sw10}
  - {name: n26, team: shop, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-04:07:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 900, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- LayerFault: {span: 03:22:46-03:41:02, node: n4, layer: PROBE}
- Outage: {span: 03:39:24-03:43:24, nodes: [n4]}
- Outage: {span: 03:39:51-03:44:51, nodes: [n18, n9, n3, n28, n23, n7, n19]}
