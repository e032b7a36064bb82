# A warning becomes critical at 03:40, between the end of its row's hours and their next beginning. The team must be paged at 04:00.
installation:
  teams: [db]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:00:00-27:30:00, receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
events:
- FullDisk: {span: 03:10:00-04:30:00, node: n1, criticalFrom: 2400}
