# a call is not due: shop-b-phone gets "fired DatabaseOffline n1{team=db}" at 03:21:38 (DatabaseOffline (you are notified because it causes alerts that are routed to you))
seed: 1393973
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:19:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 960, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:05:58-03:09:08, name: OrdersFail, node: n3, labels: {instance: n3:9013, job: service-9013, severity: critical, team: shop}}
- Firing: {span: 03:16:22-03:19:28, name: OrdersFail, node: n3, labels: {instance: n3:9013, job: service-9013, severity: critical, team: shop}}
- Firing: {span: 03:20:35-03:24:38, name: DatabaseOffline, node: n1, labels: {instance: n1:9006, job: service-9006, severity: critical, team: db}}
- Firing: {span: 03:21:38-03:24:41, name: OrdersFail, node: n3, labels: {instance: n3:9013, job: service-9013, severity: critical, team: shop}}
