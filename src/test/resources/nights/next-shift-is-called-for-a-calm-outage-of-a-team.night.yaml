# an alert escalates while its readings are normal: db-b-phone gets "escalated nodes_unreachable tocsin" at 03:40:50 (db-b is on call now, in place of db-a)
seed: 1348887
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw8, appTeam: db}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: test, place: sw4}
  - {name: n4, team: db, env: test, place: sw4}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw9}
  - {name: n8, team: db, env: prod, place: sw2}
  - {name: n9, team: shop, env: prod, place: sw4}
  - {name: n10, team: db, env: prod, place: sw6}
  - {name: n11, team: shop, env: test, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw7}
  - {name: site6, team: shop, env: prod, place: nowhere}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1500, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:50:00-04:04:00, matchers: [{label: switch, values: [sw7]}]}
  handover: 1800
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 540}
- Restart: {span: 03:14:11}
- Outage: {span: 03:16:39-03:33:39, nodes: [n3, n11, n2, n8, n6]}
- Outage: {span: 03:19:36-03:21:31, nodes: [n4, n7, n5, n10, n1]}
- Outage: {span: 03:22:57-03:24:30, nodes: [n4, n7, n5, n10, n1]}
- Outage: {span: 03:26:08-03:27:52, nodes: [n4, n7, n5, n10, n1]}
- Outage: {span: 03:28:45-03:30:30, nodes: [n4, n7, n5, n10, n1]}
