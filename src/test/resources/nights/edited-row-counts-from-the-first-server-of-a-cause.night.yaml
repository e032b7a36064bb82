# a call is not due: shop-lead-phone gets "escalated nodes_unreachable tocsin" at 03:35:37 (No acknowledgment after 12 minutes; to shop-lead)
seed: 1347162
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3660
events:
- Outage: {span: 03:23:02-03:32:02, nodes: [n5]}
- Outage: {span: 03:27:23-03:44:02, nodes: [site1, n2, n3]}
- Edit: {span: 03:28:50, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 720, every: 720}], groupWait: 120, groupBy: "", unless: []}]}
