# A server that died long before its switch pages by itself, and does not keep the switch from pausing.
seed: 810644
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n7, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:12:00-03:54:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:06:14-03:36:24, nodes: [n7]}
- Outage: {span: 03:13:14-03:22:14, nodes: [n6]}
- Answer: {span: 03:14:59, choice: 544, lasts: 124}
- Chosen: {span: 03:14:59, receiver: db-chat, alert: "nodes_unreachable switch sw5"}
