# somebody off the route is informed: shop-lead-phone gets "resolved QueueStuck n4{team=db}" at 04:24 (back to normal)
seed: 1378250
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:54:00-27:50:00, receivers: [shop-chat, shop-lead], steps: [], groupWait: 30, continues: true, groupBy: "", unless: [[{label: node, values: [n2]}]]}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [oncall, manager], after: 900, every: 600}], groupWait: 30, groupBy: "", unless: [[{label: node, values: [n1]}]]}
  windows: []
  handover: 720
events:
- QuietHours: {span: 03:24:00-04:24:00, person: shop-lead}
- Outage: {span: 03:47:04-04:05:34, nodes: [n4]}
- Firing: {span: 03:47:39-04:06:04, name: QueueStuck, node: n4, labels: {instance: n4:8035, job: service-8035, severity: critical, team: db}}
- Firing: {span: 03:49:37-04:12:34, name: HighErrorRate, node: n4, labels: {instance: n4:8004, job: service-8004, severity: warning, team: shop}}
- Edit: {span: 03:59:18, rows: []}
