# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:29:54 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1353558
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: test, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2460, every: 2460}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- Outage: {span: 03:14:34-03:26:34, nodes: [n6, n5, n4]}
- Outage: {span: 03:17:00-03:52:22, nodes: [site2, site1, n1, n2]}
- Outage: {span: 03:29:28-04:04:32, nodes: [n3]}
