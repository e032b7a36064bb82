# a call is not due: manager-phone gets "escalated nodes_down n15 and others" at 03:19:05 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1354448
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw9}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw7}
  - {name: n15, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:10:00-27:08:00, receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:10:00-27:08:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:03:45-03:10:52, nodes: [n6, n15]}
- LostExporter: {span: 03:05:09-03:29:48, node: n5}
- LostExporter: {span: 03:05:09-03:29:48, node: n9}
- LostExporter: {span: 03:05:09-03:29:48, node: n4}
