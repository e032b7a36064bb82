# a call is not due: db-a-phone gets "fired node_silent n5" at 03:34:38 (reminder: still not acknowledged)
seed: 1360840
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:32:00-03:43:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}], groupWait: 120, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}], groupWait: 30, delay: 300, groupBy: "", unless: [[{label: node, values: [n2]}]]}
  windows: []
  handover: 4020
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 360, onlyCritical: true}
- LostExporter: {span: 03:13:03-03:39:49, node: n5}
