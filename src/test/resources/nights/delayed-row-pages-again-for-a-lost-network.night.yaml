# a call is repeated: db-a-phone gets "fired nodes_unreachable tocsin" at 03:30:50 (tocsin cannot reach 3 of 3 nodes, n3, n5 and n6: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1396057
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:07:00-09:40:00, receivers: [db-chat, db-oncall], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- LostExporter: {span: 03:22:45-03:34:15, node: n3}
- Outage: {span: 03:26:51-04:06:59, nodes: [n5, n6]}
- Outage: {span: 03:27:15-03:34:15, nodes: [n3]}
- QuietHours: {span: 03:28:00-04:20:00, person: db-a}
- Answer: {span: 03:28:55, choice: 23}
- Chosen: {span: 03:28:55, receiver: db-chat, alert: "nodes_unreachable tocsin"}
