# an acknowledged alert escalates: manager-phone gets "escalated nodes_down n1 and others" at 04:01:42 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1210944
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: test, place: sw3}
  - {name: n3, team: web, env: prod, place: sw6}
  - {name: n4, team: web, env: test, place: sw2}
  - {name: n5, team: web, env: prod, place: sw3, appTeam: shop}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw5}
  - {name: n8, team: web, env: prod, place: sw6, appTeam: web}
  - {name: n9, team: web, env: test, place: sw1}
  - {name: n10, team: web, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw5}
  - {name: n13, team: web, env: test, place: sw6, appTeam: web}
  - {name: n14, team: shop, env: prod, place: sw3}
  - {name: n15, team: web, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw4, appTeam: db}
  - {name: n17, team: web, env: prod, place: sw5}
  - {name: n18, team: web, env: test, place: sw6}
  - {name: n19, team: web, env: test, place: sw3}
  - {name: n20, team: web, env: prod, place: sw2}
  - {name: n21, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:46:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 960, every: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- LateClock: {span: 03:00:00, millis: 40}
- Outage: {span: 03:09:14-03:10:52, nodes: [n3, n8, n13, n18]}
- LostExporter: {span: 03:14:44-03:38:46, node: n4}
- LostExporter: {span: 03:14:44-03:38:46, node: n12}
- LostExporter: {span: 03:14:44-03:38:46, node: n21}
- LostExporter: {span: 03:14:44-03:38:46, node: n14}
- LostExporter: {span: 03:14:44-03:38:46, node: n9}
- LostExporter: {span: 03:14:44-03:38:46, node: n20}
- LostExporter: {span: 03:14:44-03:38:46, node: n7}
- Press: {span: 03:22:44, choice: 975}
- Chosen: {span: 03:22:44, receiver: web-chat, alert: "node_silent n20"}
- Outage: {span: 03:27:46-03:38:46, nodes: [n4, n12, n21, n14, n9]}
- Firing: {span: 03:28:27-03:59:40, name: HighErrorRate, node: n13, labels: {instance: n13:8007, job: service-8007, severity: critical, team: db}}
- Firing: {span: 03:38:35-03:41:36, name: AppServerDown, node: n13, labels: {instance: n13:8006, job: service-8006, severity: critical, team: shop}}
- Outage: {span: 03:46:22-03:47:47, nodes: [n16, n5, n1, n15, n2, n10]}
- Outage: {span: 03:49:18-03:50:56, nodes: [n16, n5, n1, n15, n2, n10]}
- Answer: {span: 03:49:46, choice: 988}
- Chosen: {span: 03:49:46, receiver: db-a-phone, alert: "HighErrorRate n13{team=db}"}
- Outage: {span: 03:52:56-03:54:18, nodes: [n16, n5, n1, n15, n2, n10]}
- Outage: {span: 03:55:35-03:56:41, nodes: [n16, n5, n1, n15, n2, n10]}
- Answer: {span: 03:56:36, choice: 709}
- Chosen: {span: 03:56:36, receiver: slack, alert: "nodes_down n1 and others"}
- Outage: {span: 03:58:27-04:19:30, nodes: [n16, n5, n1, n15, n2, n10]}
- Answer: {span: 04:16:52, choice: 225, lasts: 720}
- Chosen: {span: 04:16:52, receiver: db-b-phone, alert: "nodes_down n1 and others"}
