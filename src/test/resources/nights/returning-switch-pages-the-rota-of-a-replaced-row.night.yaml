# a call is not due: db-a-phone gets "fired nodes_unreachable switch sw1" at 03:26:02 (switch sw1 may be down: n1, n2, n4 and n5 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1402803
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:22:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1260, every: 1140}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:15:27-03:19:27, nodes: [n1, n2, n4, n5]}
- Outage: {span: 03:20:27-03:24:27, nodes: [n1, n2, n4, n5]}
- Outage: {span: 03:25:27-03:29:27, nodes: [n1, n2, n4, n5]}
