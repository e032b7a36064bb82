# a call is not due: shop-b-phone gets "fired node_failure n6" at 03:49:44 (n6 is down: nothing heard since 03:48 UTC, n6:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1345066
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:47:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1320, every: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1020, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- Firing: {span: 03:11:50-03:50:05, name: AppServerDown, node: n6, labels: {instance: n6:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:49:09-04:08:00, nodes: [n6]}
