# A consequence fails every other minute, under a row with a delay of half an hour.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-pager], steps: [{to: [shop-oncall], after: 180}], delay: 1800, groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- Outage: {span: 03:03:00-03:59:00, nodes: [n3]}
- Firing: {span: 03:04:00-03:05:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:06:00-03:07:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:08:00-03:09:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:10:00-03:11:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:12:00-03:13:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:14:00-03:15:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:16:00-03:17:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:18:00-03:19:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:20:00-03:21:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:22:00-03:23:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:24:00-03:25:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:26:00-03:27:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:28:00-03:29:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:30:00-03:31:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:32:00-03:33:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:34:00-03:35:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:36:00-03:37:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:38:00-03:39:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:40:00-03:41:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:42:00-03:43:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:44:00-03:45:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:46:00-03:47:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:48:00-03:49:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:50:00-03:51:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:52:00-03:53:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:54:00-03:55:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
