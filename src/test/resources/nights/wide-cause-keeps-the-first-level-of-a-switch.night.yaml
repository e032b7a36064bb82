# a call is not due: ops-a-phone gets "escalated nodes_unreachable tocsin" at 03:13:55 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1354347
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:11:00-03:54:00, receivers: [shop-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- Outage: {span: 03:08:35-03:10:37, nodes: [n1, n3]}
- Outage: {span: 03:08:58-03:17:48, nodes: [site2, site1, n2, n4]}
