# the team is not told why: n4 is dead, and db-chat is not told from 03:42:23 to 03:43:53
seed: 1396884
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw6}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: shop, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw4}
  - {name: n16, team: shop, env: prod, place: sw3}
  - {name: n17, team: db, env: test, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n19, team: shop, env: prod, place: sw4}
  - {name: n21, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1380, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- Outage: {span: 03:11:57-03:13:03, nodes: [n15, n21, n17, n18, n10]}
- DeadMethod: {span: 03:21:08-04:44:08, receiver: db-b-phone}
- Outage: {span: 03:24:57-03:26:17, nodes: [n15, n21, n17, n18, n10]}
- LostExporter: {span: 03:25:31-03:52:48, node: n16}
- LostExporter: {span: 03:25:31-03:52:48, node: n4}
- LostExporter: {span: 03:25:31-03:52:48, node: n19}
- LostExporter: {span: 03:25:31-03:52:48, node: n2}
- LostExporter: {span: 03:25:31-03:52:48, node: n11}
- Outage: {span: 03:28:11-03:40:53, nodes: [n15, n21, n17, n18, n10]}
- Edit: {span: 03:36:43, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupBy: "", unless: []}]}
- Outage: {span: 03:37:48-03:52:48, nodes: [n4, n2, n11]}
- Takeover: {span: 03:39:40-03:48:40, rota: db-oncall, person: db-b}
