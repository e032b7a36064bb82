# somebody off the route is called: manager-phone gets "fired nodes_down n20 and others" at 03:39:53 (5 of 14 servers went down at 03:39 UTC: n13, n26, n30 and 2 more (back after 12m5s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a)))
seed: 1338365
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n26, team: db, env: prod, place: sw4}
  - {name: n8, team: db, env: test, place: sw1}
  - {name: n30, team: db, env: prod, place: sw6}
  - {name: n23, team: db, env: prod, place: sw7}
  - {name: n20, team: shop, env: prod, place: sw8}
  - {name: n22, team: web, env: prod, place: sw2}
  - {name: n4, team: db, env: test, place: sw8}
  - {name: n9, team: web, env: test, place: sw8}
  - {name: n13, team: db, env: prod, place: sw2}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n25, team: shop, env: test, place: sw3}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n31, team: web, env: prod, place: sw3}
  - {name: n17, team: db, env: test, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 180}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-04:14:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:21:26-03:24:18, nodes: [n26, n8, n30]}
- Outage: {span: 03:22:18-03:27:18, nodes: [n23, n20, n22, n4]}
- Outage: {span: 03:39:18-03:45:18, nodes: [n26, n8, n30]}
- Outage: {span: 03:39:31-03:45:31, nodes: [n9, n13]}
