# a response covers what was not shown: n9 is dead, and db-oncall does not know from 03:19:20 to 03:20:50
seed: 1302304
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 1800
events:
- LostExporter: {span: 03:11:36-03:30:45, node: n9}
- Press: {span: 03:13:15, silences: true, choice: 477}
- Chosen: {span: 03:13:15, receiver: db-chat, alert: "node_silent n9"}
- Outage: {span: 03:18:45-03:30:45, nodes: [n3, n9]}
