# a flapping alert cannot be passed on: PassedOn[at=2736, alert=nodes_unreachable tocsin, by=db-chat, to=db-b] from 03:45:36 to 03:45:36
seed: 1308648
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw9}
  - {name: n4, team: shop, env: prod, place: sw8}
  - {name: n10, team: shop, env: prod, place: sw3}
  - {name: n11, team: db, env: test, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:59:00-27:57:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2040
events:
- DeadMethod: {span: 03:00:00-04:16:00, receiver: db-b-phone}
- Outage: {span: 03:36:30-03:38:26, nodes: [n11, n3, n4, n2, n10]}
- Outage: {span: 03:39:50-03:41:04, nodes: [n11, n3, n4, n2, n10]}
- Outage: {span: 03:42:17-03:43:18, nodes: [n11, n3, n4, n2, n10]}
- Outage: {span: 03:44:34-03:45:49, nodes: [n11, n3, n4, n2, n10]}
- Answer: {span: 03:45:32, choice: 19}
- Chosen: {span: 03:45:32, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:45:36, kind: PASS_ON, choice: 451, lasts: 60}
