# a consequence is notified too early: pagerduty gets "routed AppServerDown n2{team=shop}" at 03:43 (the rules now route the alert to this receiver)
seed: 1329983
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:53:00-27:43:00, receivers: [shop-chat], groupWait: 120, delay: 240, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:25:06-03:26:21, nodes: [n2]}
- Outage: {span: 03:29:21-03:30:39, nodes: [n2]}
- Outage: {span: 03:33:31-03:34:49, nodes: [n2]}
- Outage: {span: 03:37:43-03:38:58, nodes: [n2]}
- Firing: {span: 03:40:28-03:52:43, name: AppServerDown, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:41:50-03:43:05, nodes: [n2]}
