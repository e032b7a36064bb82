# a call is not due: shop-b-phone gets "fired AppServerDown n1{team=shop}" at 03:29:53 (reminder: still not acknowledged)
seed: 1400954
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:22:00-04:07:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 720}
- Firing: {span: 03:07:53-03:45:08, name: AppServerDown, node: n1, labels: {instance: n1:8004, job: service-8004, severity: critical, team: shop}}
