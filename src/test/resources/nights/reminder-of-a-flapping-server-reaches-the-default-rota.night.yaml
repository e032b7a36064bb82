# somebody off the route is called: ops-b-phone gets "fired node_failure n19" at 03:37 (reminder: still not acknowledged)
seed: 1352378
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n5, team: shop, env: test, place: sw7}
  - {name: n7, team: shop, env: prod, place: sw1}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw6, appTeam: shop}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-03:50:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 540, every: 540}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:15:00-04:01:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 60, every: 720}
- Outage: {span: 03:15:19-03:17:06, nodes: [n7, n5, n9, n19, n3]}
- Outage: {span: 03:18:00-03:19:08, nodes: [n7, n5, n9, n19, n3]}
- Outage: {span: 03:20:18-03:21:43, nodes: [n7, n5, n9, n19, n3]}
- Outage: {span: 03:23:25-03:24:53, nodes: [n7, n5, n9, n19, n3]}
- Outage: {span: 03:26:49-03:40:39, nodes: [n7, n5, n9, n19, n3]}
