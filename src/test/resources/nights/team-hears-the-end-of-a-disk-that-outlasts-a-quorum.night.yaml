# somebody off the route is informed: web-chat gets "resolved disk_usage n1/prod,n1:9100,node,/data,sw5" at 03:40:30 (back to normal for 30s)
seed: 1431924
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n2, team: db, env: prod, place: sw5}
  - {name: n3, team: shop, env: prod, place: sw6}
  - {name: n8, team: web, env: prod, place: sw5}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:13:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- FullDisk: {span: 03:10:00-03:40:00, node: n1, criticalFrom: 1585}
- Outage: {span: 03:27:44-03:29:30, nodes: [n2, n8, n1]}
