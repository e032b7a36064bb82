# a call is not due: db-a-phone gets "fired nodes_unreachable tocsin" at 03:28:20 (tocsin cannot reach 8 of 14 nodes, n10, n11, n21 and 5 more: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1330005
installation:
  teams: [db, shop]
  nodes:
  - {name: n28, team: db, env: test, place: sw3}
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n29, team: db, env: prod, place: sw10}
  - {name: n21, team: db, env: test, place: sw7}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n32, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: test, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw1}
  - {name: n20, team: db, env: prod, place: sw6}
  - {name: n22, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n23, team: db, env: prod, place: sw3}
  - {name: n16, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:26:00-03:56:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1140}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1080, every: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3840
events:
- Outage: {span: 03:14:59-03:16:20, nodes: [n28, n10, n29, n21, n11, n32, n4]}
- Outage: {span: 03:17:24-03:19:17, nodes: [n28, n10, n29, n21, n11, n32, n4]}
- Outage: {span: 03:21:03-03:22:37, nodes: [n28, n10, n29, n21, n11, n32, n4]}
- Outage: {span: 03:23:47-03:25:11, nodes: [n28, n10, n29, n21, n11, n32, n4]}
- Outage: {span: 03:27:03-03:36:03, nodes: [n28, n10, n29, n21, n11, n32, n4]}
- Outage: {span: 03:28:00-03:34:00, nodes: [n8]}
