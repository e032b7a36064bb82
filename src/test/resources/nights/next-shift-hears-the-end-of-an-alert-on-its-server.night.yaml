# somebody off the route is informed: db-b-phone gets "resolved HighErrorRate n5{team=shop}" at 04:22:43 (back to normal)
seed: 1421374
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 900, every: 1020}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:42:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 840, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 420}
- Firing: {span: 03:31:05-04:22:43, name: HighErrorRate, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:31:13-04:15:43, nodes: [n5]}
- Outage: {span: 03:31:31-04:08:15, nodes: [n2]}
