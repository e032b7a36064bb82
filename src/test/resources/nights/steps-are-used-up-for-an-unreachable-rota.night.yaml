# Nobody in a rota can be reached, so its step is taken at once, together with the next one.
seed: 820202
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:07:00-27:58:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 960, every: 780}], groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- Outage: {span: 03:08:39-03:33:07, nodes: [n8]}
- Firing: {span: 03:14:57-03:40:07, name: HighErrorRate, node: n8, labels: {instance: n8:8003, job: service-8003, severity: critical, team: shop}}
- DeadMethod: {span: 03:26:34-04:07:34, receiver: shop-b-phone}
- DeadMethod: {span: 03:30:30-05:04:30, receiver: shop-a-phone}
- Outage: {span: 03:46:43-04:34:58, nodes: [site1]}
