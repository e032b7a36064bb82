# a call is not due: ops-a-phone gets "escalated nodes_down n1 and others" at 03:19:20 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1121307
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n12, team: shop, env: prod, place: sw1}
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n4, team: shop, env: prod, place: sw13}
  - {name: n20, team: web, env: prod, place: sw12}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw14}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:17:00-09:40:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3000
events:
- Outage: {span: 03:14:00-03:20:00, nodes: [n12, n1, n13, n14, n4]}
