# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:21:52 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1388428
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw7}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n4, team: shop, env: prod, place: sw5}
  - {name: n5, team: shop, env: prod, place: sw9}
  - {name: n6, team: db, env: test, place: sw3}
  - {name: n7, team: web, env: test, place: sw2}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n9, team: web, env: prod, place: sw7}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager, web-lead], steps: [], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 540
events:
- Outage: {span: 03:06:32-03:09:24, nodes: [n4, n5, n8, n2, n3]}
- Outage: {span: 03:08:41-03:45:35, nodes: [site1, n1]}
- Outage: {span: 03:17:35-03:36:35, nodes: [n6, n7, n11, n9, n12]}
