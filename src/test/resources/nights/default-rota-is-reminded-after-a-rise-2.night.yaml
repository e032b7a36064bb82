# somebody off the route is called: ops-a-phone gets "fired disk_usage n6/prod,n6:9100,node,/data,sw2" at 03:59:16 (reminder: still not acknowledged)
seed: 1405755
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-lead], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 4800
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 480}
- FullDisk: {span: 03:31:54-04:14:52, node: n6, criticalFrom: 3016}
