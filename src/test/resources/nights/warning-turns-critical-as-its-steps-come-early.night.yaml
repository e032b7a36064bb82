# a route is not told: the exporter of n1 is gone, and shop-pager does not know from 03:28:45 to 03:30:15
seed: 1378024
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:49:00-27:38:00, receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 840, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- DeadMethod: {span: 03:00:00-03:38:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-03:36:00, receiver: shop-b-phone}
- LostExporter: {span: 03:23:10-03:39:51, node: n1}
