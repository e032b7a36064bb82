# a consequence is notified too early: pagerduty gets "routed component_unhealthy n27/site{env=prod, instance=n27:9100, job=node, switch=sw11}" at 03:31 (the rules now route the alert to this receiver)
seed: 1381858
installation:
  teams: [db, shop]
  nodes:
  - {name: n17, team: db, env: prod, place: sw12}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n28, team: db, env: prod, place: sw5}
  - {name: n27, team: db, env: prod, place: sw11}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n10, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-03:31:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- Outage: {span: 03:17:38-03:19:36, nodes: [n17, n5, n28, n27, n6, n10]}
- LayerFault: {span: 03:18:15-03:19:37, node: n27, layer: PROBE}
- LayerFault: {span: 03:21:07-03:22:15, node: n27, layer: PROBE}
- Outage: {span: 03:21:33-03:23:26, nodes: [n17, n5, n28, n27, n6, n10]}
- LayerFault: {span: 03:23:47-03:25:26, node: n27, layer: PROBE}
- Outage: {span: 03:24:18-03:26:14, nodes: [n17, n5, n28, n27, n6, n10]}
- Outage: {span: 03:27:39-03:29:23, nodes: [n17, n5, n28, n27, n6, n10]}
- LayerFault: {span: 03:29:38-03:33:14, node: n27, layer: PROBE}
- Outage: {span: 03:30:24-03:32:01, nodes: [n17, n5, n28, n27, n6, n10]}
