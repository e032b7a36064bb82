# a call is not due: db-a-phone gets "fired nodes_unreachable switch sw3" at 03:22:20 (switch sw3 may be down: n1 and n2 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1342124
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:19:00-03:44:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1260, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- LayerFault: {span: 03:13:48-03:35:36, node: n2, layer: PROBE}
- Outage: {span: 03:21:45-03:32:40, nodes: [n2, n1]}
