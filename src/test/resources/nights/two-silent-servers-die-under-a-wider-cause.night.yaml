# a response covers what was not shown: n7 is dead, and shop-chat does not know from 03:38:03 to 03:41:03
seed: 1359864
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw6}
  - {name: n2, team: db, env: test, place: sw1}
  - {name: n3, team: shop, env: test, place: sw1}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw4}
  - {name: n8, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n10, team: shop, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 960, every: 720}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- Outage: {span: 03:25:25-03:26:25, nodes: [n4]}
- LostExporter: {span: 03:28:43-03:51:28, node: n5}
- LostExporter: {span: 03:28:43-03:51:28, node: n12}
- LostExporter: {span: 03:28:43-03:51:28, node: n7}
- LostExporter: {span: 03:28:43-03:51:28, node: n6}
- LostExporter: {span: 03:28:43-03:51:28, node: n1}
- Outage: {span: 03:29:01-03:51:50, nodes: [n8]}
- Outage: {span: 03:30:54-04:00:00, nodes: [n9, n4, n3, n2, n11, n10]}
- Press: {span: 03:31:21, choice: 771, late: 23}
- Chosen: {span: 03:31:21, receiver: db-pager, alert: "nodes_down n1 and others"}
- Press: {span: 03:31:54, choice: 460}
- Chosen: {span: 03:31:54, receiver: db-pager, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:37:28-03:51:28, nodes: [n7, n1]}
