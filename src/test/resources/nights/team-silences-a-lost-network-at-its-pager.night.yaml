# an acknowledged alert escalates: shop-chat gets "escalated nodes_unreachable tocsin" at 03:29:26 (No acknowledgment after 6 minutes; to shop-chat)
seed: 1377954
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-lead], steps: [], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, delay: 180, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 1560, every: 1560}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- LostExporter: {span: 03:08:33-03:39:51, node: n5}
- LostExporter: {span: 03:08:33-03:39:51, node: n6}
- LostExporter: {span: 03:08:33-03:39:51, node: n4}
- LostExporter: {span: 03:08:33-03:39:51, node: n1}
- Outage: {span: 03:19:51-03:39:51, nodes: [n5, n6, n1]}
- Press: {span: 03:21:55, silences: true, choice: 461}
- Chosen: {span: 03:21:55, receiver: shop-a-ownpager, alert: "nodes_unreachable tocsin"}
