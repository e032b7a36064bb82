# a call is repeated: db-a-phone gets "escalated node_failure site1" at 03:35:30 (No acknowledgment after 4 minutes; to db-oncall (db-a))
seed: 1367984
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n32, team: db, env: prod, place: sw7}
  - {name: n13, team: db, env: prod, place: sw6}
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n20, team: db, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw2}
  - {name: n16, team: db, env: prod, place: sw6}
  - {name: n8, team: shop, env: prod, place: sw1}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n5]}
- Outage: {span: 03:15:00-03:16:25, nodes: [n32, n13, n24, n20, n18]}
- Outage: {span: 03:17:12-03:42:28, nodes: [site1]}
- LayerFault: {span: 03:18:31-03:28:32, node: n5, layer: DATABASE}
- Outage: {span: 03:22:34-03:30:34, nodes: [n5, n13, n24, n20, n18]}
- OutageResponse: {span: 03:23:39, kind: ACKNOWLEDGE, choice: 349}
- Chosen: {span: 03:23:39, receiver: db-pager, alert: "nodes_down n13 and others"}
