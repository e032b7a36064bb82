# a warning comes in quiet hours: db-a-phone gets "raised node_silent n2" at 03:19:46 (from warning to critical)
seed: 1379518
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-27:28:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 2820, every: 2820}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 2460
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 300}
- QuietHours: {span: 03:00:00-03:44:00, person: db-a}
- LostExporter: {span: 03:14:11-03:36:46, node: n2}
- Outage: {span: 03:19:46-03:36:46, nodes: [n2]}
