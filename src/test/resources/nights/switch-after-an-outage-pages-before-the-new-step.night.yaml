# a call is not due: db-b-phone gets "fired nodes_unreachable switch sw2" at 03:25:15 (switch sw2 may be down: n10, n5 and n7 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1360878
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: n10, team: db, env: prod, place: sw2}
  - {name: n11, team: shop, env: prod, place: sw9}
  - {name: n12, team: shop, env: prod, place: sw3}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- Outage: {span: 03:14:52-03:59:26, nodes: [n10, n11]}
- Outage: {span: 03:15:37-03:59:26, nodes: [n5, n12, n7]}
- Outage: {span: 03:16:43-03:24:43, nodes: [n2]}
