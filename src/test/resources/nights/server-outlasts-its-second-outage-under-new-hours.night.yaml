# a call is not due: db-a-phone gets "fired node_failure n3" at 03:27 (nodes_down n12 and others is over; the alert still stands)
seed: 1413105
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw11}
  - {name: n23, team: db, env: prod, place: sw10}
  - {name: n29, team: shop, env: prod, place: sw9}
  - {name: n13, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw5}
  - {name: n17, team: shop, env: prod, place: sw13}
  - {name: n19, team: db, env: prod, place: sw8}
  - {name: n16, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-27:21:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1440, every: 1140}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- Outage: {span: 03:08:00-03:15:00, nodes: [n3, n10, n5, n23]}
- Outage: {span: 03:08:53-03:13:53, nodes: [n29]}
- Outage: {span: 03:18:06-03:27:06, nodes: [n3]}
- Outage: {span: 03:18:15-03:26:15, nodes: [n13, n12, n17, n19]}
