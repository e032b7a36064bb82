# a returning problem misses a step: a consequence comes and goes under a delay of 90 minutes, and Tocsin restarts between two failures
seed: 1370613
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 840}], groupWait: 30, delay: 5400, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:05:00-06:00:00, name: DatabaseOffline, node: n4, labels: {instance: n4:9037, job: service-9037, severity: critical, team: db}}
- Firing: {span: 03:07:00-03:09:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:19:00-03:21:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:31:00-03:33:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:43:00-03:45:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 03:55:00-03:57:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 04:07:00-04:09:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 04:19:00-04:21:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 04:31:00-04:33:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 04:43:00-04:45:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 04:55:00-04:57:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 05:07:00-05:09:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 05:19:00-05:21:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 05:31:00-05:33:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Firing: {span: 05:43:00-05:45:00, name: OrdersFail, node: n5, labels: {instance: n5:9038, job: service-9038, severity: critical, team: shop}}
- Restart: {span: 04:37:00}
