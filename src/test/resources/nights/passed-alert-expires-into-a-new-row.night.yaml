# a call is not due: shop-b-phone gets "escalated node_failure n12" at 03:09 (Early, as those who were notified cannot be reached; to shop-b)
seed: 1364208
installation:
  teams: [db, shop]
  nodes:
  - {name: n12, team: shop, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:09:00-27:06:00, receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:06:00-03:09:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- DeadMethod: {span: 03:00:00-03:24:00, receiver: db-b-phone}
- Outage: {span: 03:02:56-03:12:56, nodes: [n12]}
- Press: {span: 03:06:17, choice: 719}
- Chosen: {span: 03:06:17, receiver: shop-chat, alert: "node_failure n12"}
- HandBack: {span: 03:08:14, kind: PASS_ON, choice: 73, lasts: 240}
