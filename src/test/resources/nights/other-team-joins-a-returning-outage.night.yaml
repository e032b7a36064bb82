# a returning problem misses a step: node_failure n11 is back, and db-lead is not called by "db-lead after 18m every 14m" from 03:57 to 03:58:08
seed: 1100045
installation:
  teams: [db, shop]
  nodes:
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n16, team: db, env: prod, place: sw5}
  - {name: n24, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw1}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n8, team: shop, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw5}
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n23, team: shop, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n27, team: shop, env: prod, place: sw2}
  - {name: n20, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:27:00-03:39:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 1080, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:24:33-03:26:00, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:27:56-03:29:20, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:30:15-03:31:52, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:33:32-03:34:47, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:36:34-03:48:34, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:50:12-04:00:12, nodes: [n11, n16, n24, n4, n14, n12]}
- Outage: {span: 03:50:20-03:58:20, nodes: [n18]}
