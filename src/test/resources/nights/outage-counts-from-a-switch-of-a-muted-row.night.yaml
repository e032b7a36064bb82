# a call is not due: ops-b-phone gets "escalated nodes_down n12 and others" at 03:15:16 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1337428
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw2}
  - {name: n13, team: db, env: test, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw5}
  - {name: n18, team: shop, env: prod, place: sw3}
  - {name: n19, team: shop, env: prod, place: sw9}
  - {name: n20, team: shop, env: test, place: sw4}
  - {name: n21, team: db, env: prod, place: sw8, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:09:56-03:24:42, nodes: [n17, n4, n2, n18, n12]}
- Edit: {span: 03:12:44, rows: [{labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}]}
