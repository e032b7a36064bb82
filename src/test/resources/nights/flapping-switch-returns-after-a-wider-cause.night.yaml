# A wider cause closes the incident of a flapping switch. Its teams must be paged when the switch fails again.
seed: 5598
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw4}
  - {name: n2, team: web, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw3}
  - {name: n6, team: web, env: prod, place: sw5}
  - {name: n8, team: web, env: prod, place: sw3}
  - {name: n10, team: web, env: test, place: sw4}
  - {name: n11, team: db, env: prod, place: sw2}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- Outage: {span: 03:14:18-03:15:58, nodes: [n10, n4, n3, n11, n5, n6, n1]}
- Outage: {span: 03:16:58-03:18:58, nodes: [n10, n4, n3, n11, n5, n6, n1]}
- Outage: {span: 03:20:06-03:21:12, nodes: [n10, n4, n3, n11, n5, n6, n1]}
- Outage: {span: 03:22:24-03:24:23, nodes: [n10, n4, n3, n11, n5, n6, n1]}
- Outage: {span: 03:22:53-03:24:30, nodes: [n8]}
- Outage: {span: 03:25:54-03:27:42, nodes: [n10, n4, n3, n11, n5, n6, n1]}
- Outage: {span: 03:34:53-04:04:28, nodes: [n4, n11]}
