# a call is not due: manager-phone gets "escalated nodes_down n15 and others" at 03:49:30 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 45
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw4}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n13, team: db, env: prod, place: sw6, appTeam: shop}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n17, team: db, env: prod, place: sw1}
  - {name: n18, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1020, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-09:40:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- Outage: {span: 03:34:10-03:35:30, nodes: [n6, n2, n18, n15, n5]}
- Outage: {span: 03:40:15-04:23:48, nodes: [n6, n10, n18, n15, n5]}
