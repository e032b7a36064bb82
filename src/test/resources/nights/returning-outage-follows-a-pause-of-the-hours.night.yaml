# An outage returns just after the hours of a row have begun again. Its servers bring no steps of the earlier hours back.
seed: 7
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n6, team: shop, env: prod, place: sw4}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: n16, team: shop, env: prod, place: sw3}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw2}
  - {name: n20, team: db, env: prod, place: sw1}
  - {name: n21, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:52:00-27:49:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 900, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:40:10-03:41:39, nodes: [n8, n11, n4, n15, n19, n3]}
- Outage: {span: 03:42:29-03:43:35, nodes: [n8, n11, n4, n15, n19, n3]}
- Outage: {span: 03:44:28-03:46:06, nodes: [n8, n11, n4, n15, n19, n3]}
- Outage: {span: 03:47:19-03:48:23, nodes: [n8, n11, n4, n15, n19, n3]}
- Outage: {span: 03:51:27-03:53:27, nodes: [n8, n11, n4, n15, n19, n3]}
