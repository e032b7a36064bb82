# a separate fault is hidden: nothing explains node_failure n3, and slack is not told from 03:24 to 03:24:05
seed: 1380672
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:10:00-03:24:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1200, every: 600}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Firing: {span: 03:12:21-03:51:02, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:13:16-03:29:35, nodes: [n3]}
- Press: {span: 03:17:55, choice: 520, late: 171}
- Chosen: {span: 03:17:55, receiver: db-b-phone, alert: "HighErrorRate n3{team=db}"}
- Silence: {span: 03:19:20-03:23:22, matchers: [{label: switch, values: [sw3]}]}
