# a call is not due: ops-a-phone gets "fired nodes_down n10 and others" at 03:18:10 (5 of 10 servers went down at 03:17 UTC: n10, n11, n15 and 2 more (back after 4m15s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a)))
seed: 1408208
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw3}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw4}
  - {name: n10, team: shop, env: test, place: sw6}
  - {name: n11, team: web, env: prod, place: sw4}
  - {name: n12, team: web, env: prod, place: sw1}
  - {name: n13, team: web, env: test, place: sw4}
  - {name: n14, team: web, env: prod, place: sw4, appTeam: db}
  - {name: n15, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:34:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:15:00-03:25:00, receivers: [shop-chat], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:12:25-03:13:25, nodes: [n6, n15, n10, n11, n3]}
- Outage: {span: 03:17:35-03:19:09, nodes: [n6, n15, n10, n11, n3]}
