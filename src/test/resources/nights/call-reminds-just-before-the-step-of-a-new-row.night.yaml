# a call is not due: db-a-call gets "fired node_failure n4" at 03:48:42 (reminder: still not acknowledged)
seed: 1433287
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:41:00-04:25:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 5160
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 180, every: 660, onlyCritical: true}
- Outage: {span: 03:30:07-04:02:07, nodes: [n4]}
