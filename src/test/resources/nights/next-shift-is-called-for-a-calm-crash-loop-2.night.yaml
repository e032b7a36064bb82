# an alert escalates while its readings are normal: shop-b-phone gets "escalated CrashLoop n3{team=shop}" at 04:01:55 (shop-b is on call now, in place of shop-a)
seed: 1397997
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 1140, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- LaterCall: {span: 03:00:00, person: shop-a, after: 660}
- Firing: {span: 03:44:42-03:46:02, name: CrashLoop, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:47:08-03:47:58, name: CrashLoop, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:48:55-03:49:50, name: CrashLoop, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:50:53-03:52:00, name: CrashLoop, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
