# a call is repeated: ops-a-phone gets "fired node_silent n3" at 03:44:19 (reminder: still not acknowledged)
seed: 1410438
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:17:00-27:14:00, receivers: [db-pager, db-lead], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4020
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 240}
- LateClock: {span: 03:00:00, millis: 162}
- LostExporter: {span: 03:23:44-03:44:51, node: n3}
- Edit: {span: 03:34:52, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}]}
