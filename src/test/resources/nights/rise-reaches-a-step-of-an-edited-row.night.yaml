# a call is not due: shop-b-phone gets "raised node_silent n1" at 03:47:13 (from warning to critical)
seed: 1344963
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-27:13:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 1440, every: 1020}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2640
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- LostExporter: {span: 03:41:38-03:49:02, node: n1}
- Edit: {span: 03:45:29, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1140, every: 1200}], groupWait: 30, groupBy: "", unless: []}]}
