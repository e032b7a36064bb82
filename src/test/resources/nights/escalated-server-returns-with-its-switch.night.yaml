# a step is missed: n4 is dead, and shop-oncall is not called by "shop-oncall after 4m" from 03:40:16 to 03:45:16
seed: 1421143
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: test, place: sw1}
  - {name: n6, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1140}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:09:04-03:37:52, nodes: [n6]}
- Outage: {span: 03:29:13-03:31:48, nodes: [n2]}
- Outage: {span: 03:39:41-03:58:29, nodes: [n2, n4, n6]}
