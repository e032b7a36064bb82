# a call is not due: shop-lead-phone gets "escalated nodes_unreachable tocsin" at 03:43:47 (No acknowledgment after 16 minutes; to shop-lead)
seed: 1423697
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 3900
events:
- Outage: {span: 03:27:12-03:40:40, nodes: [site1, n4]}
- Outage: {span: 03:28:47-03:45:47, nodes: [n2]}
- Outage: {span: 03:35:11-03:49:56, nodes: [n1, n3]}
- Edit: {span: 03:35:39, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 960, every: 1200}], groupWait: 30, groupBy: "", unless: []}]}
