# a call is not due: shop-a-call gets "fired AppServerDown default{team=shop}" at 04:07:12 (reminder: still not acknowledged)
seed: 1360635
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-27:23:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 720}], groupWait: 30, delay: 120, groupBy: "", unless: []}
  windows: []
  handover: 2280
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 480, onlyCritical: true}
- DeadMethod: {span: 03:00:00-03:59:00, receiver: shop-lead-phone}
- FullDisk: {span: 03:20:07-03:42:20, node: n1, criticalFrom: 1539}
- Firing: {span: 03:45:12-04:31:10, name: AppServerDown, labels: {job: service-8002, severity: critical, team: shop}}
