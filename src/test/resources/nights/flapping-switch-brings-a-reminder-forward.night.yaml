# A switch that flaps fails again, and the reminder of another alert comes before its interval has passed.
seed: 810753
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 60, every: 240, onlyCritical: true}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:13:44-03:56:30, name: HighErrorRate, labels: {job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:19:58-03:24:06, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:25:13-03:29:19, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:30:25-03:34:34, nodes: [n1, n3, n4, n6]}
- Takeover: {span: 03:34:30-03:43:30, rota: shop-oncall, person: ops-a}
- Outage: {span: 03:35:43-03:39:44, nodes: [n1, n3, n4, n6]}
- Outage: {span: 03:40:48-03:44:54, nodes: [n1, n3, n4, n6]}
