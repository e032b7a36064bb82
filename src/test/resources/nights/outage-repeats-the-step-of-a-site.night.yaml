# a call is repeated: shop-lead-phone gets "escalated nodes_down n10 and others" at 04:22:15 (No acknowledgment after 18 minutes; to shop-lead)
seed: 1330542
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n5, team: shop, env: prod, place: sw4}
  - {name: n7, team: web, env: test, place: sw6}
  - {name: n8, team: web, env: prod, place: sw6}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1080}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- Outage: {span: 03:47:30-04:26:09, nodes: [n8, n7, n2, n5, n10]}
- Outage: {span: 03:47:58-04:03:39, nodes: [site1]}
