# a call is repeated: shop-lead-phone gets "escalated nodes_down n10 and others" at 04:14:45 (No acknowledgment after 14 minutes; to shop-lead, shop-oncall (shop-b))
seed: 1432712
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw3, appTeam: web}
  - {name: n7, team: web, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n14, team: shop, env: prod, place: sw6}
  - {name: n16, team: shop, env: prod, place: sw1}
  - {name: n20, team: shop, env: prod, place: sw5}
  - {name: n21, team: web, env: prod, place: sw2}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 840, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 960
events:
- Outage: {span: 03:39:41-04:00:01, nodes: [n11]}
- Outage: {span: 03:48:08-04:35:41, nodes: [n7]}
- Outage: {span: 03:48:08-04:21:57, nodes: [n10, n16, n4, n14]}
