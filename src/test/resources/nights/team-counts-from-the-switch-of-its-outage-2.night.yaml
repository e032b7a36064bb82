# a call is not due: ops-a-phone gets "escalated nodes_down n12 and others" at 03:27:23 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1305665
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n25, team: db, env: test, place: sw6}
  - {name: n12, team: db, env: prod, place: sw4}
  - {name: n7, team: web, env: prod, place: sw3}
  - {name: n28, team: shop, env: prod, place: sw2}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n29, team: web, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n24, team: shop, env: prod, place: sw7}
  - {name: n13, team: web, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:17:00-03:56:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}], groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- Outage: {span: 03:21:58-03:24:58, nodes: [n6]}
- Outage: {span: 03:22:03-03:32:03, nodes: [n12, n7, n28, n8]}
