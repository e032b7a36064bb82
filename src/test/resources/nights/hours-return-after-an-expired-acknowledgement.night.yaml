# a call is not due: shop-b-phone gets "fired nodes_unreachable tocsin" at 03:35 (tocsin cannot reach 3 of 4 nodes, n2, n3 and n6: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1201736
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: test, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw3, appTeam: shop}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:39:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:35:00-27:29:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 1200, every: 780}], groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- Outage: {span: 03:18:48-03:45:57, nodes: [n2, n3, n6]}
- Answer: {span: 03:28:35, choice: 308, lasts: 273}
- Chosen: {span: 03:28:35, receiver: slack, alert: "nodes_unreachable tocsin"}
