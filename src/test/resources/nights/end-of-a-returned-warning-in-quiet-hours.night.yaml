# a warning that was over by the morning is sent: shop-a-phone gets "resolved CrashLoop n6{team=shop}" at 04:06 (back to normal)
seed: 930493
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 480}
- QuietHours: {span: 03:00:00-04:06:00, person: shop-a}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:32:21-03:33:27, name: CrashLoop, node: n6, labels: {instance: n6:8001, job: service-8001, severity: warning, team: shop}}
- Firing: {span: 03:34:10-03:51:10, name: CrashLoop, node: n6, labels: {instance: n6:8001, job: service-8001, severity: warning, team: shop}}
