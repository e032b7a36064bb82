# the team is not told why: the exporter of n12 is gone, and db-chat is not told from 03:16:52 to 03:18:22
seed: 1390112
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n7, team: web, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw5}
  - {name: n10, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 1080, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [manager], after: 1380, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2640
events:
- DeadMethod: {span: 03:00:00-04:08:00, receiver: db-b-phone}
- LostExporter: {span: 03:04:41-03:25:49, node: n12}
- LostExporter: {span: 03:04:41-03:25:49, node: n6}
- LostExporter: {span: 03:04:41-03:25:49, node: n10}
- LostExporter: {span: 03:04:41-03:25:49, node: n7}
- Outage: {span: 03:05:04-03:11:04, nodes: [n9]}
- Answer: {span: 03:14:37, choice: 510}
- Chosen: {span: 03:14:37, receiver: web-chat, alert: "node_silent n7"}
- Answer: {span: 03:15:33, choice: 594}
- Chosen: {span: 03:15:33, receiver: web-chat, alert: "nodes_down n10 and others"}
- HandBack: {span: 03:16:52, kind: PASS_ON, choice: 805, lasts: 360}
