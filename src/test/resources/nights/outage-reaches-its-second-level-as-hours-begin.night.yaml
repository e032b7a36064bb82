# a call is not due: manager-phone gets "escalated nodes_down n11 and others" at 03:37 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1302477
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n8, team: db, env: prod, place: sw9}
  - {name: n9, team: db, env: prod, place: sw7}
  - {name: n10, team: shop, env: prod, place: sw4}
  - {name: n11, team: shop, env: prod, place: sw8}
  - {name: n12, team: shop, env: prod, place: sw3}
  - {name: n13, team: db, env: prod, place: sw9}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n15, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:37:00-04:17:00, receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:18:52-03:45:53, nodes: [n15, n12]}
- Outage: {span: 03:19:09-03:45:53, nodes: [n5, n11, n3]}
