# Somebody passes an acknowledged server to a colleague, and it becomes a consequence of its outage again. The colleague must be called.
seed: 812712
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- LostExporter: {span: 03:24:10-03:47:26, node: n4}
- LostExporter: {span: 03:24:10-03:47:26, node: n5}
- LostExporter: {span: 03:24:10-03:47:26, node: n1}
- LostExporter: {span: 03:24:10-03:47:26, node: n3}
- LostExporter: {span: 03:24:10-03:47:26, node: n6}
- Press: {span: 03:29:40, choice: 846}
- Chosen: {span: 03:29:40, receiver: db-chat, alert: "nodes_down n1 and others"}
- HandBack: {span: 03:32:51, kind: CHANGE_DURATION, choice: 228, lasts: 120}
- Answer: {span: 03:33:21, choice: 954}
- Chosen: {span: 03:33:21, receiver: db-a-phone, alert: "node_silent n6"}
- Answer: {span: 03:34:03, choice: 850}
- Chosen: {span: 03:34:03, receiver: pagerduty, alert: "nodes_down n1 and others"}
- Restart: {span: 03:34:57}
- Answer: {span: 03:34:59, choice: 416}
- Chosen: {span: 03:34:59, receiver: db-a-phone, alert: "node_silent n3"}
- HandBack: {span: 03:35:26, kind: PASS_ON, choice: 790}
- HandBack: {span: 03:36:43, kind: PASS_ON, choice: 197, lasts: 120}
