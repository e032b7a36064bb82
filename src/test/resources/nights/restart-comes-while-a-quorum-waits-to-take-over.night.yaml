# a step is missed: n3 is dead, and shop-oncall is not called by "shop-oncall after 5m" from 03:37:31 to 03:43:31
seed: 1397434
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4260
events:
- Outage: {span: 03:36:56-04:03:56, nodes: [n3, n4, n6]}
- Outage: {span: 03:38:37-03:59:01, nodes: [site1]}
- LayerFault: {span: 03:38:46-03:51:24, node: n2, layer: PROBE}
- Restart: {span: 03:38:53}
