# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:34:51 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1361044
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: test, place: sw9}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n11, team: shop, env: prod, place: sw3}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-27:24:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1260, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- Outage: {span: 03:19:31-03:22:18, nodes: [n12, n9]}
- Outage: {span: 03:21:40-03:38:03, nodes: [site2, site1]}
- Outage: {span: 03:27:31-03:45:31, nodes: [n6, n11]}
