# a call is not due: shop-b-phone gets "fired node_failure n2" at 03:21:01 (n2 is down: nothing heard since 03:20 UTC, n2:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1414480
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:16:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1260, every: 1020}], groupWait: 30, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 780, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 540
events:
- Firing: {span: 03:09:38-03:54:15, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: shop}}
- Outage: {span: 03:20:26-03:51:33, nodes: [n2]}
