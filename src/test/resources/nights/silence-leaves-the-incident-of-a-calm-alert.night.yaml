# a silenced incident pages: db-pager gets "fired CheckoutFails n3{team=db}" at 03:42:38, and no acknowledgement from 03:44:55 to 03:44:55
seed: 1334363
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:34:00-27:31:00, receivers: [db-pager], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:14:17-03:14:19, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:17:26-03:17:28, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:20:35-03:20:37, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:23:44-03:23:46, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Outage: {span: 03:27:26-03:41:51, nodes: [n3, n5]}
- Answer: {span: 03:29:48, choice: 715}
- Chosen: {span: 03:29:48, receiver: db-pager, alert: "CheckoutFails n3{team=db}"}
- Firing: {span: 03:30:02-03:30:04, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:33:11-03:33:13, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:36:20-03:36:22, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Firing: {span: 03:42:38-03:42:40, name: CheckoutFails, node: n3, labels: {instance: n3:9009, job: service-9009, severity: critical, team: db}}
- Silence: {span: 03:44:55-03:51:17, matchers: [{label: team, values: [db]}]}
