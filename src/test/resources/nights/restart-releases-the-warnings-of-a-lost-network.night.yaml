# a consequence is notified too early: slack gets "fired node_silent site1" at 03:18:30 (nodes_unreachable tocsin is over; the alert still stands)
seed: 1401782
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw13}
  - {name: n12, team: db, env: prod, place: sw14}
  - {name: n26, team: db, env: prod, place: sw8}
  - {name: n14, team: db, env: prod, place: sw9}
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw11}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3000
events:
- Outage: {span: 03:16:00-03:18:00, nodes: [n7]}
- Outage: {span: 03:17:28-03:28:58, nodes: [site6, site5, site4, site3, site2, site1]}
- Restart: {span: 03:18:29}
