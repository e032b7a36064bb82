# a call is repeated: shop-lead-phone gets "fired nodes_down n2 and others" at 03:28:55 (reminder: still not acknowledged)
seed: 1328287
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-lead], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1260, every: 660}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-lead], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 960
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 540}
- LostExporter: {span: 03:02:52-03:33:35, node: n6}
- LostExporter: {span: 03:02:52-03:33:35, node: n5}
- LostExporter: {span: 03:02:52-03:33:35, node: n3}
- LostExporter: {span: 03:02:52-03:33:35, node: n2}
- LostExporter: {span: 03:02:52-03:33:35, node: n4}
- Press: {span: 03:09:52, choice: 982, late: 30}
- Chosen: {span: 03:09:52, receiver: db-lead-phone, alert: "nodes_down n2 and others"}
- Outage: {span: 03:13:35-03:33:35, nodes: [n6, n5, n3, n2, n4]}
