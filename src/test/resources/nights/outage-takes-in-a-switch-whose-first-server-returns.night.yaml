# a call is not due: ops-a-phone gets "escalated nodes_down n11 and others" at 03:24:21 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1362184
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n11, team: db, env: prod, place: sw14}
  - {name: n7, team: web, env: prod, place: sw6}
  - {name: n9, team: web, env: prod, place: sw14}
  - {name: n5, team: shop, env: prod, place: sw14}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw11}
  - {name: n14, team: shop, env: prod, place: sw10}
  - {name: n29, team: web, env: test, place: sw9}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw14}
  - {name: n23, team: web, env: prod, place: sw12}
  - {name: n21, team: db, env: prod, place: sw14}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- Outage: {span: 03:18:50-03:22:50, nodes: [n11]}
- Outage: {span: 03:19:01-03:29:01, nodes: [n7, n9, n5, n2, n12]}
