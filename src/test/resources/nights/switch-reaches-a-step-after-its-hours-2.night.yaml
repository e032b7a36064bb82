# a call is not due: db-a-phone gets "fired nodes_unreachable switch sw1" at 03:29:54 (switch sw1 may be down: n2 and n3 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1350427
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: test, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-04:06:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- LayerFault: {span: 03:17:39-03:30:39, node: n3, layer: DATABASE}
- Outage: {span: 03:29:19-03:48:23, nodes: [n2, n3]}
