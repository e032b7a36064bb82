# a call is not due: ops-a-phone gets "escalated nodes_down n2 and others" at 03:21 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1426545
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n10, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n32, team: db, env: prod, place: sw6}
  - {name: n29, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n31, team: shop, env: prod, place: sw1}
  - {name: n16, team: web, env: prod, place: sw6}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n21, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 1800, every: 1800}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:21:00-03:44:00, receivers: [shop-chat], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [oncall, manager], after: 1440, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- Outage: {span: 03:13:00-03:18:00, nodes: [n8]}
- Outage: {span: 03:13:50-03:24:50, nodes: [n29, n6, n31, n2]}
