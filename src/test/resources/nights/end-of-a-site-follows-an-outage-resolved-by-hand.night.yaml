# somebody off the route is informed: slack gets "resolved component_unhealthy n25/site{env=test, instance=n25:9100, job=node, switch=sw8}" at 03:35:22 (back to normal for 15s)
seed: 1357634
installation:
  teams: [db, shop]
  nodes:
  - {name: n32, team: db, env: prod, place: sw5}
  - {name: n30, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n25, team: db, env: test, place: sw8}
  - {name: n15, team: db, env: prod, place: sw3}
  - {name: n8, team: db, env: prod, place: sw3}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw7}
  - {name: n19, team: db, env: prod, place: sw3}
  - {name: n22, team: db, env: prod, place: sw5}
  - {name: n6, team: shop, env: prod, place: sw6}
  - {name: n27, team: shop, env: prod, place: sw8}
  - {name: n29, team: db, env: prod, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- Outage: {span: 03:18:33-03:19:47, nodes: [n32, n30, n4, n25, n15, n8, n1]}
- Outage: {span: 03:21:09-03:22:38, nodes: [n32, n30, n4, n25, n15, n8, n1]}
- Outage: {span: 03:23:50-03:25:42, nodes: [n32, n30, n4, n25, n15, n8, n1]}
- LayerFault: {span: 03:26:07-03:35:07, node: n25, layer: PROBE}
- Outage: {span: 03:30:07-03:32:27, nodes: [n32, n30, n4, n25, n15, n8, n1]}
- OutageResponse: {span: 03:34:49, kind: RESOLVE, choice: 784}
- Chosen: {span: 03:34:49, receiver: db-a-phone, alert: "nodes_down n1 and others"}
