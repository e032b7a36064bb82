# a response covers what was not shown: site1 is dead, and slack does not know from 03:20:24 to 03:21:54
seed: 1121327
installation:
  teams: [db, shop]
  nodes:
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n32, team: shop, env: prod, place: sw2}
  - {name: n19, team: shop, env: prod, place: sw1}
  - {name: n16, team: shop, env: prod, place: sw3}
  - {name: n27, team: shop, env: prod, place: sw9}
  - {name: n25, team: db, env: prod, place: sw2}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n22, team: shop, env: prod, place: sw10}
  - {name: n20, team: shop, env: prod, place: sw2}
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 5280
events:
- DependsOn: {span: 03:00:00, node: n18, upstream: [n12]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n18]}
- Outage: {span: 03:07:00-03:09:25, nodes: [n18, n14, n6]}
- LayerFault: {span: 03:07:27-03:37:59, node: n12, layer: PROXY}
- LayerFault: {span: 03:07:35-03:28:27, node: n12, layer: PROBE}
- Outage: {span: 03:07:45-03:16:45, nodes: [n32, n19, n16]}
- Outage: {span: 03:08:24-03:23:54, nodes: [site2, site1]}
- Restart: {span: 03:08:38}
- OutageResponse: {span: 03:10:39, kind: ACKNOWLEDGE, choice: 397}
- Chosen: {span: 03:10:39, receiver: slack, alert: "nodes_down n14 and others"}
