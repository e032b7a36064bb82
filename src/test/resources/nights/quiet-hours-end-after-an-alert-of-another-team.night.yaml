# somebody off the route is informed: db-a-phone gets "resolved HighErrorRate n3{team=shop}" at 04:32 (back to normal)
seed: 1426455
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1500, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-04:02:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- QuietHours: {span: 03:26:00-04:32:00, person: db-a}
- Outage: {span: 03:32:03-04:08:51, nodes: [n3]}
- Firing: {span: 03:35:50-04:15:51, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:40:37-04:09:21, name: QueueStuck, node: n3, labels: {instance: n3:8036, job: service-8036, severity: warning, team: db}}
