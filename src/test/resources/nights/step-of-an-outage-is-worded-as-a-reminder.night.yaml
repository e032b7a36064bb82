# a call is repeated: db-lead-phone gets "fired nodes_down n10 and others" at 03:56:25 (reminder: still not acknowledged)
seed: 1366518
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw9}
  - {name: n7, team: db, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n18, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 960, every: 660}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-03:39:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-chat], after: 720, every: 720}], groupWait: 120, continues: true, delay: 180, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:39:00-13:39:00, receivers: [noc, shop-oncall], steps: [{to: [noc], after: 3600, every: 3600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, every: 480, onlyCritical: true}
- LateClock: {span: 03:00:00, millis: 181}
- LostExporter: {span: 03:29:50-04:02:09, node: n18}
- LostExporter: {span: 03:29:50-04:02:09, node: n5}
- LostExporter: {span: 03:29:50-04:02:09, node: n7}
- LostExporter: {span: 03:29:50-04:02:09, node: n15}
- LostExporter: {span: 03:29:50-04:02:09, node: n10}
