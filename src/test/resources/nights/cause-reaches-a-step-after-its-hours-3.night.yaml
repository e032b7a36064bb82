# a call is not due: db-a-phone gets "fired node_failure n6" at 03:23:02 (n6 is down: nothing heard since 03:22 UTC, n6:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1121361
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:16:00-04:05:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1440, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 1260, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- Firing: {span: 03:08:14-03:31:01, name: AppServerDown, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:22:27-03:43:56, nodes: [n6]}
