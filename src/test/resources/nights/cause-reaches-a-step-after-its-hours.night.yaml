# a call is not due: shop-b-phone gets "fired node_failure n1" at 03:43 (n1 is down: nothing heard since 03:42 UTC, n1:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1100933
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:29:35-03:50:43, name: AppServerDown, node: n1, labels: {instance: n1:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:42:25-04:09:25, nodes: [n1]}
