# somebody off the route is informed: slack gets "resolved disk_usage n1/prod,n1:9100,node,/data,sw2" at 03:40:30 (back to normal for 30s)
seed: 1335789
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-27:20:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:20:00-03:27:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- FullDisk: {span: 03:10:00-03:40:00, node: n1, criticalFrom: 1513}
- Outage: {span: 03:34:37-03:37:46, nodes: [n1, n2]}
