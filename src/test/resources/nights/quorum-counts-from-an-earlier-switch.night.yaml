# a call is not due: ops-a-phone gets "escalated quorum_lost default" at 03:30:52 (No acknowledgment after 8 minutes; to oncall (ops-a))
seed: 1373517
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw4}
  - {name: n2, team: db, env: test, place: sw4}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n5, team: web, env: prod, place: sw6}
  - {name: n19, team: db, env: prod, place: sw6}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:16:00-03:43:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1260}], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [oncall, manager], after: 1140, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- Outage: {span: 03:22:32-03:24:31, nodes: [n5, n19]}
- LayerFault: {span: 03:22:53-03:33:58, node: n2, layer: PROBE}
- LayerFault: {span: 03:23:18-03:34:10, node: n3, layer: PROBE}
