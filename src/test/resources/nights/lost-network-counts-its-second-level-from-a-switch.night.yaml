# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:34:56 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1429417
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1140, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:16:59-03:29:59, nodes: [n1]}
- Outage: {span: 03:19:36-04:00:46, nodes: [n4]}
- Outage: {span: 03:22:33-03:39:26, nodes: [site2, site1]}
