# somebody off the route is called: manager-phone gets "fired node_failure n11" at 04:12:46 (reminder: still not acknowledged)
seed: 1409087
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n11, team: db, env: prod, place: sw5, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-04:08:00, receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 300}
- Outage: {span: 03:47:11-04:13:54, nodes: [n11]}
