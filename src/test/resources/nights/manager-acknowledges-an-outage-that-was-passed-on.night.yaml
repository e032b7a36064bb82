# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n14 and others" at 03:43:51 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1371934
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n9, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw5, appTeam: db}
  - {name: n12, team: shop, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw5}
  - {name: n17, team: shop, env: prod, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw6}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 900, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 1500}], groupBy: "", unless: []}
  windows:
  - {span: 02:00:00-03:38:00, matchers: [{label: team, values: [shop]}]}
  handover: 2760
events:
- LostExporter: {span: 03:29:03-03:57:53, node: n18}
- Outage: {span: 03:38:31-04:23:18, nodes: [n14, n9, n3, n17, n6]}
- Answer: {span: 03:39:28, choice: 256}
- Chosen: {span: 03:39:28, receiver: db-a-phone, alert: "nodes_down n14 and others"}
- Answer: {span: 03:39:33, choice: 399}
- Chosen: {span: 03:39:33, receiver: shop-a-phone, alert: "node_silent n18"}
- Outage: {span: 03:40:53-03:57:53, nodes: [n18]}
- HandBack: {span: 03:41:45, kind: PASS_ON, choice: 152, lasts: 300}
- Answer: {span: 03:42:05, choice: 519}
- HandBack: {span: 03:42:05, kind: PASS_ON, choice: 193, lasts: 300}
- Chosen: {span: 03:42:05, receiver: slack, alert: "node_failure n18"}
- Answer: {span: 03:42:55, choice: 897}
- Chosen: {span: 03:42:55, receiver: shop-b-phone, alert: "node_failure n18"}
- Answer: {span: 03:43:37, choice: 654}
- Chosen: {span: 03:43:37, receiver: manager-phone, alert: "nodes_down n14 and others"}
