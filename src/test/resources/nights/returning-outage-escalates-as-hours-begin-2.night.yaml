# a call is not due: ops-a-phone gets "fired nodes_down n14 and others" at 03:26:15 (5 of 10 servers went down at 03:25 UTC: n14, n15, n2 and 2 more (back after 4m27s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a)))
seed: 1394694
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n4, team: db, env: prod, place: sw8}
  - {name: n7, team: web, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw5}
  - {name: n14, team: web, env: prod, place: sw7}
  - {name: n15, team: web, env: prod, place: sw3}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-09:40:00, receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:15:00-13:15:00, receivers: [noc], steps: [{to: [noc], after: 3300, every: 3300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}, {to: [manager], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- Outage: {span: 03:19:56-03:21:18, nodes: [n4, n2, n7, n15, n14]}
- Outage: {span: 03:25:40-03:40:00, nodes: [n2, n7, n15, n14, n8]}
