# a call is not due: ops-a-phone gets "escalated nodes_down n11 and others" at 03:18 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1410605
installation:
  teams: [db, shop]
  nodes:
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw1}
  - {name: n24, team: db, env: prod, place: sw1}
  - {name: n32, team: db, env: prod, place: sw3}
  - {name: n8, team: db, env: prod, place: sw4}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n14, team: db, env: prod, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-03:51:00, receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3840
events:
- Outage: {span: 03:11:00-03:24:00, nodes: [n9, n11, n15, n24, n32]}
