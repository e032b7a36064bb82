# somebody off the route is called: pagerduty gets "ack_expired node_silent n4" at 03:14:12 (acknowledgement withdrawn by slack)
seed: 1350168
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw7}
  quorum: []
  rows: []
  windows: []
  handover: 4080
events:
- LostExporter: {span: 03:04:38-03:29:04, node: n4}
- Outage: {span: 03:14:04-03:29:04, nodes: [n4]}
- Answer: {span: 03:14:12, choice: 861}
- HandBack: {span: 03:14:12, kind: WITHDRAW, choice: 620, lasts: 180}
- Chosen: {span: 03:14:12, receiver: slack, alert: "node_silent n4"}
