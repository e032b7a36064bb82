# somebody off the route is called: pagerduty gets "escalated node_silent n3" at 03:30:46 (slack asks for the next person; to db-b)
seed: 1391328
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2520
events:
- LostExporter: {span: 03:22:25-03:39:38, node: n3}
- Outage: {span: 03:30:38-03:39:38, nodes: [n3]}
- Answer: {span: 03:30:46, choice: 314}
- HandBack: {span: 03:30:46, kind: PASS_ON, choice: 805, lasts: 360}
- Chosen: {span: 03:30:46, receiver: slack, alert: "node_silent n3"}
