# a consequence is notified too early: pagerduty gets "fired backlog n4/backlog_bytes{env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:40:12 (backlog_bytes at 20 MiB, limit 16 MiB (env=prod, switch=sw1))
seed: 1408773
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:34:00-03:39:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 960
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:22:02-03:25:14, name: BrokerBusy, node: n6, labels: {instance: n6:9053, job: service-9053, severity: critical, team: shop}}
- Firing: {span: 03:26:20-03:29:33, name: BrokerBusy, node: n6, labels: {instance: n6:9053, job: service-9053, severity: critical, team: shop}}
- Backlog: {span: 03:29:12-03:30:52, node: n4}
- Firing: {span: 03:30:34-03:33:46, name: BrokerBusy, node: n6, labels: {instance: n6:9053, job: service-9053, severity: critical, team: shop}}
- Backlog: {span: 03:31:42-03:33:22, node: n4}
- Backlog: {span: 03:34:12-03:35:52, node: n4}
- Firing: {span: 03:34:49-03:38:02, name: BrokerBusy, node: n6, labels: {instance: n6:9053, job: service-9053, severity: critical, team: shop}}
- Backlog: {span: 03:36:42-03:38:22, node: n4}
- Firing: {span: 03:39:09-03:42:22, name: BrokerBusy, node: n6, labels: {instance: n6:9053, job: service-9053, severity: critical, team: shop}}
- Backlog: {span: 03:39:12-03:40:52, node: n4}
