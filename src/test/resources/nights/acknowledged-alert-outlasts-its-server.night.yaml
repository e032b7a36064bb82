# resolved is the last word: HighErrorRate fires, and shop-chat does not know from 03:48:20 to 03:49:50
seed: 940308
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:39:00-04:23:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1320, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- Firing: {span: 03:25:33-03:54:39, name: HighErrorRate, node: n5, labels: {instance: n5:8004, job: service-8004, severity: critical, team: shop}}
- Firing: {span: 03:35:14-03:54:50, name: AppServerDown, node: n5, labels: {instance: n5:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:37:05-03:47:50, nodes: [n5]}
- Answer: {span: 03:46:10, choice: 818}
- Chosen: {span: 03:46:10, receiver: ops-a-phone, alert: "HighErrorRate n5{team=shop}"}
