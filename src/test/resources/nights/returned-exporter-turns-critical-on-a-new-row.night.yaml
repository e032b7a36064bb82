# somebody off the route is called: ops-a-phone gets "raised node_silent n3" at 03:27:17 (from warning to critical)
seed: 1364871
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-03:55:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 720}], groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- LostExporter: {span: 03:04:22-03:16:29, node: n3}
- LostExporter: {span: 03:21:42-03:53:02, node: n3}
