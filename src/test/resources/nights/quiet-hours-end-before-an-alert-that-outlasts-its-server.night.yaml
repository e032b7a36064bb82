# somebody off the route is informed: shop-b-phone gets "resolved HighErrorRate n14{team=db}" at 04:18:40 (back to normal)
seed: 1421634
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n14, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 1860, every: 1860}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:19:00-03:43:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 780, every: 600}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- QuietHours: {span: 03:09:00-04:11:00, person: shop-b}
- Outage: {span: 03:29:31-04:11:40, nodes: [n14]}
- Firing: {span: 03:31:26-04:18:40, name: HighErrorRate, node: n14, labels: {instance: n14:8004, job: service-8004, severity: critical, team: db}}
- Firing: {span: 03:33:33-04:12:10, name: QueueStuck, node: n14, labels: {instance: n14:8061, job: service-8061, severity: warning, team: shop}}
- Edit: {span: 04:02:29, rows: []}
- Answer: {span: 04:07:24, choice: 195}
- Chosen: {span: 04:07:24, receiver: ops-b-phone, alert: "node_failure n14"}
