# a call is not due: shop-a/call gets "fired disk_usage n1/prod,n1:9100,node,/data,sw3" at 03:44:36 (reminder: still not acknowledged)
seed: 1401680
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1380, every: 1200}], groupWait: 30, delay: 240, groupBy: "", unless: [], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}], groupBy: none, unless: []}
  windows: []
  handover: 2700
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/call, every: 600, onlyCritical: true}
- FullDisk: {span: 03:15:14-03:46:17, node: n1, criticalFrom: 1536}
