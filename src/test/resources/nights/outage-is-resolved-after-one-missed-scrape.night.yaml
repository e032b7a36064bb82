# an outage is resolved against its readings: nodes_down n10 and others is resolved from 03:43:48 to 03:43:48
seed: 1110345
installation:
  teams: [db, shop]
  nodes:
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n28, team: db, env: prod, place: sw3}
  - {name: n11, team: db, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n29, team: db, env: prod, place: sw5}
  - {name: n12, team: shop, env: test, place: sw2}
  - {name: n20, team: db, env: prod, place: sw3}
  - {name: n15, team: shop, env: prod, place: sw3}
  - {name: n24, team: db, env: prod, place: sw3}
  - {name: n1, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 720
events:
- Outage: {span: 03:29:58-03:31:50, nodes: [n10, n28, n11, n18, n29]}
- Outage: {span: 03:33:43-03:34:58, nodes: [n10, n28, n11, n18, n29]}
- Outage: {span: 03:36:49-03:38:34, nodes: [n10, n28, n11, n18, n29]}
- Outage: {span: 03:39:54-03:41:49, nodes: [n10, n28, n11, n18, n29]}
- Outage: {span: 03:43:34-03:50:34, nodes: [n10, n28, n11, n18, n29]}
- OutageResponse: {span: 03:43:48, kind: RESOLVE, choice: 822}
- Chosen: {span: 03:43:48, receiver: ops-b-phone, alert: "nodes_down n10 and others"}
