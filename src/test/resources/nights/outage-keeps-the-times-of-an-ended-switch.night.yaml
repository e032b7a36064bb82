# a call is not due: ops-a-phone gets "escalated nodes_down n23 and others" at 03:16:20 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1201945
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n29, team: db, env: prod, place: sw1}
  - {name: n23, team: db, env: prod, place: sw1}
  - {name: n9, team: db, env: prod, place: sw5}
  - {name: n28, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n32, team: shop, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n26, team: shop, env: test, place: sw1}
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n30, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1200, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- Outage: {span: 03:11:00-03:13:24, nodes: [n6, n29, n23]}
- Outage: {span: 03:11:44-03:19:44, nodes: [n9, n28, n4, n3]}
