# a call is repeated: shop-chat gets "escalated HighErrorRate default{team=shop}" at 03:58 (No acknowledgment after 8 minutes; to shop-chat)
seed: 1337979
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-04:04:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- DeadMethod: {span: 03:00:00-03:50:00, receiver: ops-a-phone}
- FullDisk: {span: 03:26:47-03:41:33, node: n1, criticalFrom: 1607}
- Firing: {span: 03:50:00-04:11:38, name: HighErrorRate, labels: {job: service-8002, severity: critical, team: shop}}
