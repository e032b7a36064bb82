# a step is missed: site1 is dead, and shop-oncall is not called by "shop-oncall shop-lead after 15m" from 03:33:17 to 03:49:17
seed: 1416667
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- DeadMethod: {span: 03:18:38-04:35:38, receiver: shop-a-phone}
- DeadMethod: {span: 03:24:21-03:44:21, receiver: shop-b-phone}
- Outage: {span: 03:30:03-03:32:16, nodes: [n6]}
- Outage: {span: 03:32:42-03:55:15, nodes: [site1]}
