# a returning problem misses a step: node_failure n11 is back, and db-oncall is not called by "db-oncall after 7m" from 03:45:51 to 03:47:06
seed: 950122
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n12, team: db, env: prod, place: sw11}
  - {name: n30, team: db, env: test, place: sw10}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw9}
  - {name: n16, team: db, env: prod, place: sw9}
  - {name: n19, team: db, env: prod, place: sw9}
  - {name: n9, team: shop, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw9}
  - {name: n21, team: db, env: prod, place: sw3}
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n25, team: web, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw11}
  - {name: n4, team: web, env: prod, place: sw10}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- Outage: {span: 03:17:00-03:18:25, nodes: [n12, n30, n6, n7, n16]}
- Outage: {span: 03:19:31-03:20:46, nodes: [n12, n30, n6, n7, n16]}
- Silence: {span: 03:20:16-03:34:23, matchers: [{label: node, values: [n7]}]}
- Outage: {span: 03:25:20-03:27:15, nodes: [n12, n30, n6, n7, n16]}
- Outage: {span: 03:32:25-03:34:07, nodes: [n12, n30, n6, n7, n16]}
- Outage: {span: 03:35:03-03:36:21, nodes: [n12, n30, n6, n7, n16]}
- Outage: {span: 03:37:23-03:48:23, nodes: [n12, n30, n6, n7, n16]}
- Outage: {span: 03:38:16-03:47:16, nodes: [n9, n11]}
