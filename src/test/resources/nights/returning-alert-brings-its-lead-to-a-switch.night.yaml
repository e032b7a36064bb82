# a call is not due: shop-lead-phone gets "fired nodes_unreachable switch sw1" at 03:29:03 (switch sw1 may be down: n3 and n4 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1382183
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:21:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 780, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:06:50-03:13:24, name: CheckoutFails, node: n4, labels: {instance: n4:9004, job: service-9004, severity: critical, team: shop}}
- Firing: {span: 03:14:41-03:21:15, name: CheckoutFails, node: n4, labels: {instance: n4:9004, job: service-9004, severity: critical, team: shop}}
- Firing: {span: 03:22:32-03:29:06, name: CheckoutFails, node: n4, labels: {instance: n4:9004, job: service-9004, severity: critical, team: shop}}
- Outage: {span: 03:28:28-03:29:25, nodes: [n3, n4]}
