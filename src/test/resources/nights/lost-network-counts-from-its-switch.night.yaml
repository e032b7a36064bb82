# a call is not due: ops-a-phone gets "escalated nodes_unreachable tocsin" at 03:41:04 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1368392
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n7, team: shop, env: test, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- Outage: {span: 03:35:44-03:39:05, nodes: [n4, n7]}
- Outage: {span: 03:37:47-03:54:05, nodes: [site2, site1, n1, n3]}
