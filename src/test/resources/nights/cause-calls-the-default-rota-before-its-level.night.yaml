# a call is not due: ops-a-phone gets "fired node_failure site1" at 03:20 (site1 is down: nothing heard since 03:10 UTC, site1 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1335197
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 720, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- LostExporter: {span: 03:04:14-03:19:29, node: n4}
- LostExporter: {span: 03:04:14-03:19:29, node: n7}
- LostExporter: {span: 03:04:14-03:19:29, node: n3}
- LostExporter: {span: 03:04:14-03:19:29, node: n1}
- LostExporter: {span: 03:04:14-03:19:29, node: n6}
- Outage: {span: 03:11:09-03:23:39, nodes: [site1]}
- Outage: {span: 03:12:29-03:19:29, nodes: [n4, n7, n3]}
