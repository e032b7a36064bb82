# a call is not due: ops-b-phone gets "escalated nodes_down n10 and others" at 03:38:43 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1433925
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n9, team: db, env: prod, place: sw7}
  - {name: n10, team: shop, env: prod, place: sw6}
  - {name: n30, team: shop, env: prod, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n21, team: web, env: prod, place: sw3}
  - {name: n29, team: web, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw6}
  - {name: n5, team: shop, env: prod, place: sw4}
  - {name: n28, team: db, env: test, place: sw7}
  - {name: n16, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1200
events:
- Outage: {span: 03:31:54-03:33:25, nodes: [n10]}
- Outage: {span: 03:34:24-03:37:19, nodes: [n9, n10]}
- Outage: {span: 03:35:22-03:47:22, nodes: [n30, n18, n21]}
- Outage: {span: 03:38:43-03:43:43, nodes: [n29]}
