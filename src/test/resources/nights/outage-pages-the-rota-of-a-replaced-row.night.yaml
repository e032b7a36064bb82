# a call is not due: web-a-phone gets "fired nodes_down n11 and others" at 03:45:54 (5 of 10 servers went down at 03:32 UTC: n11, n3, n5 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1397884
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw4}
  - {name: n3, team: web, env: prod, place: sw6, appTeam: shop}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw9}
  - {name: n7, team: db, env: prod, place: sw9, appTeam: db}
  - {name: n8, team: shop, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw8}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:41:00-04:03:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 900, every: 660}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- Outage: {span: 03:18:24-03:37:24, nodes: [n10]}
- Outage: {span: 03:24:47-03:25:55, nodes: [n8, n3, n5, n11, n6]}
- Outage: {span: 03:26:42-03:28:14, nodes: [n8, n3, n5, n11, n6]}
- Outage: {span: 03:29:46-03:31:35, nodes: [n8, n3, n5, n11, n6]}
- LayerFault: {span: 03:32:09-03:33:03, node: n3, layer: PROBE}
- Outage: {span: 03:32:35-03:52:15, nodes: [n8, n3, n5, n11, n6]}
