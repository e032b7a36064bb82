# A server fails again while its row's hours pause. The steps must count from their next beginning.
seed: 74
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n7, team: web, env: prod, place: sw2}
  - {name: n9, team: shop, env: test, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: site6, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:16:00-27:10:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 720}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1080
events:
- Outage: {span: 03:06:30-03:08:22, nodes: [n10]}
- Outage: {span: 03:08:46-03:24:16, nodes: [site1]}
- Outage: {span: 03:11:44-03:40:14, nodes: [n1, n10, n9, n7, n11]}
