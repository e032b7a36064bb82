# somebody off the route is called: ops-b-phone gets "fired disk_usage n2/prod,n2:9100,node,/data,sw2" at 03:49:28 (reminder: still not acknowledged)
seed: 1389015
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 240}
- FullDisk: {span: 03:25:46-03:49:42, node: n2, criticalFrom: 2668}
