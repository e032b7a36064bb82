# a call is repeated: manager-phone gets "escalated nodes_down n6 and others" at 03:39:43 (No acknowledgment after 30 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1339002
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw1}
  - {name: site6, team: shop, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:26:00-04:03:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1200, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- Outage: {span: 03:09:08-03:50:38, nodes: [site6, site5, site2, site1]}
- LostExporter: {span: 03:09:24-03:32:22, node: n6}
