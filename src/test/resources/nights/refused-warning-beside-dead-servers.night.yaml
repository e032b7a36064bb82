# the team is not told why: n18 is dead, and db-chat is not told from 03:26:32 to 03:27:32
seed: 1360967
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n8, team: db, env: test, place: sw2}
  - {name: n11, team: shop, env: prod, place: sw2}
  - {name: n15, team: db, env: prod, place: sw2}
  - {name: n16, team: db, env: prod, place: sw2}
  - {name: n18, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 240}], groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- DeadMethod: {span: 03:02:52-04:12:52, receiver: db-b-phone}
- Outage: {span: 03:11:02-03:48:35, nodes: [n18, n8, n16]}
- Outage: {span: 03:19:02-03:22:02, nodes: [n15]}
- Takeover: {span: 03:25:20-03:30:18, rota: db-oncall, person: db-b}
