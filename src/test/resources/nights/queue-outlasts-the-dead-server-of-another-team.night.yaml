# somebody off the route is informed: db-a/push gets "resolved QueueStuck n5{team=shop}" at 04:07:29 (back to normal)
seed: 1366280
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 2220, every: 2220}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:21:00-03:47:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1020, every: 1200}], groupWait: 30, groupBy: "", unless: [], zone: America/Halifax}
  windows: []
  handover: 3120
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/push}
- Outage: {span: 03:37:25-04:06:59, nodes: [n5]}
- Firing: {span: 03:42:24-04:07:29, name: QueueStuck, node: n5, labels: {instance: n5:8034, job: service-8034, severity: critical, team: shop}}
