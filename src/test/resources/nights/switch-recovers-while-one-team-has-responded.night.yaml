# a returning problem misses a step: nodes_unreachable switch sw3 is back, and oncall is not called by "oncall after 5m" from 03:44:06 to 03:55:21
seed: 1111763
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n2, team: web, env: prod, place: sw3, appTeam: db}
  - {name: n3, team: web, env: test, place: sw3}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:44:00-27:41:00, receivers: [db-chat, db-pager, db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:23:46-03:25:46, nodes: [n1, n2, n3, n4]}
- Outage: {span: 03:26:46-03:28:46, nodes: [n1, n2, n3, n4]}
- Answer: {span: 03:28:57, choice: 802}
- Chosen: {span: 03:28:57, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:38:46-03:40:46, nodes: [n1, n2, n3, n4]}
- Answer: {span: 03:40:05, choice: 41, lasts: 163}
- Chosen: {span: 03:40:05, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:53:46-03:55:46, nodes: [n1, n2, n3, n4]}
