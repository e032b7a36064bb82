# a route is not told: MailIsLate fires, and web-chat does not know from 03:46:46 to 03:48:16
seed: 1358723
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- LostExporter: {span: 03:31:36-04:13:44, node: n7}
- Firing: {span: 03:39:38-03:39:55, name: QueueBlocked, node: n7, labels: {instance: n7:9033, job: service-9033, severity: critical, team: shop}}
- Firing: {span: 03:41:25-03:41:43, name: QueueBlocked, node: n7, labels: {instance: n7:9033, job: service-9033, severity: critical, team: shop}}
- Firing: {span: 03:43:13-03:43:33, name: QueueBlocked, node: n7, labels: {instance: n7:9033, job: service-9033, severity: critical, team: shop}}
- Firing: {span: 03:44:57-03:45:10, name: QueueBlocked, node: n7, labels: {instance: n7:9033, job: service-9033, severity: critical, team: shop}}
- Firing: {span: 03:46:01-03:55:09, name: MailIsLate, node: n7, labels: {instance: n7:9051, job: service-9051, severity: critical, team: web}}
