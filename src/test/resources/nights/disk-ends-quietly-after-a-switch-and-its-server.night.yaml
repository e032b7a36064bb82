# somebody off the route is informed: shop-a/sms gets "resolved disk_usage n5/prod,n5:9100,node,/data,sw2" at 03:56:34 (back to normal for 30s)
seed: 1418050
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms, every: 480}
- FullDisk: {span: 03:25:43-03:51:19, node: n5, criticalFrom: 1543}
- Outage: {span: 03:27:04-03:36:37, nodes: [n5, n6]}
- Outage: {span: 03:38:01-03:56:04, nodes: [n5]}
