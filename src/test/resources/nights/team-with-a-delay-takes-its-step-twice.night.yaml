# a call is repeated: web-b-phone gets "escalated nodes_unreachable tocsin" at 03:36 (No acknowledgment after 6 minutes; to web-oncall (web-b))
seed: 1403992
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n2, team: shop, env: test, place: sw1}
  - {name: n7, team: web, env: prod, place: sw7, appTeam: shop}
  - {name: n20, team: shop, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-04:11:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- LayerFault: {span: 03:18:45-03:39:57, node: n1, layer: PROBE}
- LayerFault: {span: 03:24:31-03:25:53, node: n2, layer: CACHE}
- Outage: {span: 03:26:25-03:48:03, nodes: [n7, n1, n20]}
