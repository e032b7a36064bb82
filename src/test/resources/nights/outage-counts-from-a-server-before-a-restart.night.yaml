# a call is not due: web-a-phone gets "escalated nodes_down n2 and others" at 03:17:36 (No acknowledgment after 5 minutes; to web-oncall (web-a))
seed: 1307202
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: test, place: sw1}
  - {name: n6, team: web, env: prod, place: sw2, appTeam: db}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1080, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3600
events:
- Outage: {span: 03:12:01-03:18:41, nodes: [n2]}
- Restart: {span: 03:14:04}
- Outage: {span: 03:14:14-03:18:43, nodes: [site5, site4, site3, site2, site1]}
