# a call is not due: shop-lead/sms gets "fired HighErrorRate n1{team=shop}" at 04:07:25 (reminder: still not acknowledged)
seed: 1415510
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-04:21:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 780, every: 1020}], groupWait: 120, groupBy: "", unless: [], zone: America/Halifax}
  windows: []
  handover: 540
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead/sms, every: 300}
- Firing: {span: 03:49:25-04:34:11, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: shop}}
- Edit: {span: 04:03:14, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}]}
