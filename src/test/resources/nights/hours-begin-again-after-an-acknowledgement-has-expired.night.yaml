# a call is not due: shop-b-phone gets "fired nodes_unreachable tocsin" at 03:57 (tocsin cannot reach 3 of 3 nodes, n2, n3 and n5: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1421162
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-13:31:00, receivers: [noc], steps: [{to: [noc], after: 1560, every: 1560}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:57:00-27:52:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- Outage: {span: 03:43:54-04:06:24, nodes: [n2, n3, n5]}
- Answer: {span: 03:51:05, choice: 439, lasts: 250}
- Chosen: {span: 03:51:05, receiver: ops-a-phone, alert: "nodes_unreachable tocsin"}
