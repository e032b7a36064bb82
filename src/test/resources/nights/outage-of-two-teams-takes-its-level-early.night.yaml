# a call is not due: ops-b-phone gets "escalated nodes_down n15 and others" at 04:29:49 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1418142
installation:
  teams: [db, shop]
  nodes:
  - {name: n15, team: db, env: prod, place: sw6}
  - {name: n21, team: db, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw4}
  - {name: n28, team: db, env: prod, place: sw4}
  - {name: n17, team: shop, env: prod, place: sw6}
  - {name: n29, team: db, env: prod, place: sw5}
  - {name: n31, team: db, env: prod, place: sw4}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4260
events:
- Outage: {span: 04:24:17-04:31:17, nodes: [n20, n28, n17, n29]}
- Outage: {span: 04:24:29-04:27:29, nodes: [n15]}
