# a returning problem misses a step: nodes_unreachable switch sw2 is back, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:23:36 to 03:28:36
seed: 1354653
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: test, place: sw2}
  - {name: n6, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-27:14:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:08:16-03:09:10, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:09:52-03:10:45, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:11:30-03:12:26, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:13:09-03:14:05, nodes: [n1, n3, n4, n6]}
- Answer: {span: 03:13:59, choice: 128}
- Chosen: {span: 03:13:59, receiver: db-chat, alert: "nodes_unreachable switch sw2"}
- Outage: {span: 03:18:00-03:18:55, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:26:10-03:27:06, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:27:47-03:28:43, nodes: [n1, n3, n4, n6]}
