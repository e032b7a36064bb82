# a consequence is notified too early: db-b-phone gets "fired component_unhealthy n32/site{depends_on=n30, env=prod, instance=n32:9100, job=node, switch=sw9}" at 03:21:30 (site is unhealthy)
seed: 1326134
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n32, team: db, env: prod, place: sw9}
  - {name: n30, team: db, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n20, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw11}
  - {name: n5, team: db, env: prod, place: sw9}
  - {name: n8, team: shop, env: prod, place: sw9}
  - {name: n4, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 1020, every: 900}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- DependsOn: {span: 03:00:00, node: n32, upstream: [n30]}
- Outage: {span: 03:06:00-03:07:34, nodes: [n32, n30, n7, n6, n20, n3, n5]}
- Outage: {span: 03:08:54-03:10:06, nodes: [n32, n30, n7, n6, n20, n3, n5]}
- Outage: {span: 03:11:30-03:13:19, nodes: [n32, n30, n7, n6, n20, n3, n5]}
- Outage: {span: 03:14:28-03:16:08, nodes: [n32, n30, n7, n6, n20, n3, n5]}
- LayerFault: {span: 03:16:56-03:17:53, node: n30, layer: DATABASE}
- LayerFault: {span: 03:17:03-03:17:54, node: n32, layer: PROBE}
- Outage: {span: 03:17:43-03:21:43, nodes: [n32, n30, n7, n6, n20, n3, n5]}
- Outage: {span: 03:21:30-03:29:30, nodes: [n4]}
