# a step is missed: n4 is dead, and oncall/next is not called by "oncall oncall/next manager after 15m every 15m" from 03:04:30 to 03:20:30
seed: 1381101
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:11:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- Outage: {span: 03:03:55-03:23:36, nodes: [n4]}
- Relabel: {span: 03:14:17, node: n4, team: db}
