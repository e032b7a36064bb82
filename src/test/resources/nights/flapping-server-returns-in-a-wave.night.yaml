# A server that flaps fails again with a wave, and a response to that wave covers it.
seed: 700974
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n19, team: db, env: prod, place: sw1}
  - {name: n23, team: db, env: test, place: sw9}
  - {name: n11, team: db, env: prod, place: sw7}
  - {name: n22, team: db, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw3}
  - {name: n14, team: db, env: prod, place: sw7}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n24, team: shop, env: prod, place: sw11}
  - {name: n2, team: db, env: prod, place: sw7}
  - {name: n13, team: web, env: prod, place: sw7}
  - {name: n12, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw12}
  - {name: n5, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}], groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- Outage: {span: 03:08:24-03:10:07, nodes: [n19, n23, n11, n22, n16, n14, n15]}
- Outage: {span: 03:11:11-03:12:43, nodes: [n19, n23, n11, n22, n16, n14, n15]}
- Outage: {span: 03:13:44-03:15:14, nodes: [n19, n23, n11, n22, n16, n14, n15]}
- Outage: {span: 03:16:56-03:18:29, nodes: [n19, n23, n11, n22, n16, n14, n15]}
- OutageResponse: {span: 03:20:46-05:20:46, kind: SILENCE, choice: 509}
- Chosen: {span: 03:20:46, receiver: slack, alert: "nodes_down n11 and others"}
- Outage: {span: 03:24:22-03:33:22, nodes: [n11]}
- Outage: {span: 03:24:45-03:35:45, nodes: [n1, n24]}
- Outage: {span: 03:24:54-03:33:54, nodes: [n13, n12, n9]}
- Press: {span: 03:26:55, choice: 984}
- Chosen: {span: 03:26:55, receiver: db-a-phone, alert: "nodes_down n1 and others"}
