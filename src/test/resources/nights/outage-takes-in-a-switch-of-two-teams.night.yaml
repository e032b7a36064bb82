# a call is not due: ops-a-phone gets "escalated nodes_down n11 and others" at 03:52:54 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1416824
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n11, team: shop, env: prod, place: sw6}
  - {name: n12, team: shop, env: test, place: sw6}
  - {name: n13, team: db, env: prod, place: sw2}
  - {name: n14, team: web, env: prod, place: sw2}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1320, every: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- Outage: {span: 03:47:34-03:52:18, nodes: [n13, n9]}
- Outage: {span: 03:48:24-04:11:54, nodes: [site1, n3, n11]}
