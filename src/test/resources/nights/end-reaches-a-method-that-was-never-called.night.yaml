# somebody off the route is informed: shop-b-call gets "resolved node_silent n5" at 03:29:57 (back to normal for 15s)
seed: 940812
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:24:00-27:19:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3480
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 360, onlyCritical: true}
- LostExporter: {span: 03:12:06-03:29:42, node: n5}
- Answer: {span: 03:17:29, choice: 460}
- Chosen: {span: 03:17:29, receiver: web-a-phone, alert: "node_silent n5"}
- HandBack: {span: 03:21:09, kind: PASS_ON, choice: 112, lasts: 360}
- Outage: {span: 03:21:42-03:29:42, nodes: [n5]}
- Answer: {span: 03:23:22, choice: 695}
- Chosen: {span: 03:23:22, receiver: web-a-phone, alert: "node_silent n5"}
