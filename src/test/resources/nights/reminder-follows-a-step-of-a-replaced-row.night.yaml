# a call is not due: db-lead-call gets "fired node_failure n3" at 03:47:52 (reminder: still not acknowledged)
seed: 1382427
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:39:00-04:09:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 960}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, every: 540}
- Outage: {span: 03:18:17-03:49:14, nodes: [n3]}
