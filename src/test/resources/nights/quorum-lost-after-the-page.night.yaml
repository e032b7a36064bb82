# A quorum is lost 20 seconds after a page. Acknowledging that page must not cover it.
seed: 6552
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2, appTeam: db}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:19:00-13:19:00, receivers: [noc], steps: [{to: [noc], after: 2760, every: 2760}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 240}, {to: [oncall, manager], after: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1200
events:
- Outage: {span: 03:31:45-04:15:48, nodes: [n1, n3, n4]}
- Answer: {span: 03:34:52, choice: 296}
- Chosen: {span: 03:34:52, receiver: noc, alert: "nodes_unreachable tocsin"}
