# a server of an outage is notified by itself: pagerduty gets "fired node_failure site2" at 03:30 (nodes_down site1 and others is over; the alert still stands)
seed: 1394788
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n15, team: db, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw8}
  - {name: n19, team: db, env: test, place: sw2}
  - {name: n23, team: shop, env: prod, place: sw1}
  - {name: n8, team: web, env: prod, place: sw1}
  - {name: n22, team: db, env: test, place: sw3}
  - {name: n27, team: db, env: prod, place: sw2}
  - {name: n26, team: shop, env: test, place: sw5}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n25, team: web, env: prod, place: sw7}
  - {name: n18, team: web, env: prod, place: sw3}
  - {name: n5, team: web, env: prod, place: sw4}
  - {name: n28, team: db, env: prod, place: sw1}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n31, team: shop, env: prod, place: sw4}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:09:00-03:24:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 1440, every: 1200}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- Outage: {span: 03:22:22-03:36:15, nodes: [site5, site4, site3, site2, site1]}
- Outage: {span: 03:23:02-03:24:15, nodes: [n15, n11, n19, n23, n8]}
