# somebody off the route is informed: ops-a-phone gets "resolved HighErrorRate n5{team=shop}" at 04:22 (back to normal)
seed: 1394174
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-lead], steps: [], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1140, every: 720}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1500}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 3840
events:
- Firing: {span: 03:27:09-04:02:14, name: HighErrorRate, node: n5, labels: {instance: n5:8003, job: service-8003, severity: critical, team: shop}}
- Answer: {span: 03:29:07, choice: 411}
- Chosen: {span: 03:29:07, receiver: shop-chat, alert: "HighErrorRate n5{team=shop}"}
- Outage: {span: 03:31:44-03:46:11, nodes: [n5]}
- QuietHours: {span: 03:34:00-04:22:00, person: ops-a}
