# The default escalation has notified a person, the alert rises, and the hours of a row then begin. That person is reminded no more.
seed: 813320
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:59:00-27:41:00, receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: [[{label: team, values: [shop]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 1980
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b/push, every: 540}
- FullDisk: {span: 03:33:11-04:15:53, node: n1, criticalFrom: 3426}
