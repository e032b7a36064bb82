# a call is not due: db-b-call gets "fired disk_usage n3/prod,n3:9100,node,/data,sw1" at 03:35:29 (reminder: still not acknowledged)
seed: 1332095
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:33:00-03:56:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1320}], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 240, every: 300, onlyCritical: true}
- FullDisk: {span: 03:16:29-03:43:23, node: n3, criticalFrom: 989}
