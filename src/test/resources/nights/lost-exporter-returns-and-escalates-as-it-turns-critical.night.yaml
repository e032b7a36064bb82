# a call is not due: shop-chat gets "escalated node_silent n1" at 03:27:35 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-a))
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 10000
events:
- LostExporter: {span: 03:05:00-03:14:00, node: n1}
- LostExporter: {span: 03:22:00-03:34:00, node: n1}
