# somebody off the route is informed: db-b-phone gets "resolved component_unhealthy n22/site{env=prod, instance=n22:9100, job=node, switch=sw3}" at 03:43:51 (back to normal for 15s)
seed: 1304704
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n22, team: shop, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n31, team: db, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n20, team: db, env: prod, place: sw5}
  - {name: n26, team: shop, env: prod, place: sw5}
  - {name: n11, team: shop, env: prod, place: sw5}
  - {name: n21, team: shop, env: prod, place: sw5}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 360}
- LayerFault: {span: 03:20:11-03:43:36, node: n22, layer: PROBE}
- Outage: {span: 03:26:23-03:28:23, nodes: [n22]}
- Outage: {span: 03:26:32-03:32:32, nodes: [n2, n31, n3, n20]}
