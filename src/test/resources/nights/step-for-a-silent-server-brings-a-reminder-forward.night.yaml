# a call is repeated: ops-b-phone gets "fired node_failure site1" at 03:38:41 (reminder: still not acknowledged)
seed: 1384854
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: test, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 960}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 1140
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 240}
- Outage: {span: 03:20:07-04:04:12, nodes: [site1]}
- Edit: {span: 03:28:09, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat, db-lead], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, delay: 180, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 960}], groupWait: 30, groupBy: "", unless: []}]}
- LostExporter: {span: 03:30:06-03:57:32, node: n3}
