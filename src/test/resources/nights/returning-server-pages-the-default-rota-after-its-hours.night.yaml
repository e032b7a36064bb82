# a call is not due: ops-a-phone gets "fired nodes_unreachable tocsin" at 03:22:47 (tocsin cannot reach 2 of 2 nodes, n10 and n11: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1351477
installation:
  teams: [db, shop]
  nodes:
  - {name: n10, team: db, env: prod, place: sw5, appTeam: shop}
  - {name: n11, team: db, env: test, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:13:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- Outage: {span: 03:06:10-03:17:29, nodes: [n10]}
- Outage: {span: 03:22:12-03:31:48, nodes: [n10, n11]}
