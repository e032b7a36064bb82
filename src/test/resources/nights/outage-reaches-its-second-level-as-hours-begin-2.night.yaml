# a call is not due: manager-phone gets "escalated nodes_down n1 and others" at 03:27:45 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1387614
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw6}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n8, team: shop, env: prod, place: sw7}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n16, team: shop, env: prod, place: sw9}
  - {name: n17, team: db, env: prod, place: sw7}
  - {name: n18, team: shop, env: test, place: sw6}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:25:00-09:40:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- Outage: {span: 03:07:25-03:28:17, nodes: [n3, n4, n8, n1, n17]}
