# somebody off the route is called: ops-b-phone gets "fired nodes_down n10 and others" at 03:40:31 (5 of 10 servers went down at 03:39 UTC: n11, n13, n18 and 2 more (back after 1m1s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-b)))
seed: 1424964
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n10, team: db, env: test, place: sw1}
  - {name: n22, team: db, env: prod, place: sw1}
  - {name: n13, team: db, env: prod, place: sw7}
  - {name: n11, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw6}
  - {name: n18, team: web, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw7}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n5, team: db, env: prod, place: sw5}
  - {name: n1, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, delay: 240, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- Outage: {span: 03:31:00-03:39:00, nodes: [n10, n22, n13, n11, n9]}
- Outage: {span: 03:39:56-03:44:56, nodes: [n22, n13, n11, n9]}
- Outage: {span: 03:40:06-03:52:06, nodes: [n18]}
