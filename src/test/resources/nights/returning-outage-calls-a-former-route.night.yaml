# somebody off the route is called: ops-b-phone gets "fired nodes_down n23 and others" at 03:44:55 (5 of 10 servers went down at 03:44 UTC: n23, n26, n5 and 2 more (back after 2m15s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-b)))
seed: 1335225
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n30, team: db, env: prod, place: sw7}
  - {name: n26, team: db, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw2}
  - {name: n23, team: db, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n8, team: web, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n22, team: db, env: prod, place: sw2}
  - {name: n1, team: web, env: test, place: sw3}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:48:00-27:46:00, receivers: [db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 840, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:38:00-09:40:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- Outage: {span: 03:29:10-03:42:10, nodes: [n30, n26, n9, n23, n5]}
- Outage: {span: 03:44:20-03:52:20, nodes: [n26, n9, n23, n5]}
- Outage: {span: 03:44:31-03:54:31, nodes: [n8]}
