# somebody off the route is called: ops-b-phone gets "fired nodes_unreachable tocsin" at 04:06 (tocsin cannot reach 2 of 2 nodes, n3 and n7: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1422515
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n7, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:45:00-04:00:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:06:00-27:50:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:37:08-04:19:44, nodes: [n3, n7]}
