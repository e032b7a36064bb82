# somebody off the route is called: ops-a-phone gets "fired nodes_unreachable tocsin" at 03:49:58 (reminder: still not acknowledged)
seed: 1302055
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:44:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 900}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1440, every: 840}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 3300
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 660}
- Outage: {span: 03:23:23-03:54:33, nodes: [n2, n5]}
