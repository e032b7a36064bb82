# a call is not due: shop-b-phone gets "fired node_silent n5" at 03:17:58 (n5 answers, but nothing was heard from it since 03:12 UTC, does its exporter run? (you are notified because it causes alerts that are routed to you))
seed: 1120227
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:16:00-03:49:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1440, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1440, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Firing: {span: 03:05:53-03:26:49, name: HighErrorRate, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: shop}}
- LostExporter: {span: 03:12:23-03:42:53, node: n5}
