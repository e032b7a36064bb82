# An alert that is routed to nobody stands apart from its flapping server, and later affects a team.
seed: 700803
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:16:42-03:17:33, nodes: [n1, n2, n3, n4]}
- Outage: {span: 03:18:56-03:19:47, nodes: [n1, n2, n3, n4]}
- Outage: {span: 03:21:10-03:22:01, nodes: [n1, n2, n3, n4]}
- Outage: {span: 03:23:24-03:24:15, nodes: [n1, n2, n3, n4]}
- Outage: {span: 03:25:38-03:26:29, nodes: [n1, n2, n3, n4]}
- Firing: {span: 03:25:57-03:27:37, name: DatabaseOffline, node: n1, labels: {instance: n1:9016, job: service-9016, severity: critical, team: db}}
- Outage: {span: 03:27:52-03:28:43, nodes: [n1, n2, n3, n4]}
- Firing: {span: 03:28:27-03:30:07, name: DatabaseOffline, node: n1, labels: {instance: n1:9016, job: service-9016, severity: critical, team: db}}
- Firing: {span: 03:28:58-03:32:58, name: OrdersFail, node: n3, labels: {instance: n3:9030, job: service-9030, severity: critical, team: shop}}
