# a call is not due: manager-phone gets "escalated CrashLoop n3{team=shop}" at 04:07:18 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1389335
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 3720
events:
- DeadMethod: {span: 03:00:00-03:59:00, receiver: shop-lead-phone}
- Firing: {span: 03:53:18-03:54:35, name: CrashLoop, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- Edit: {span: 03:54:03, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-lead], delay: 240, groupBy: "", unless: []}]}
- Firing: {span: 03:55:36-04:16:36, name: CrashLoop, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- FullDisk: {span: 03:55:36-04:16:36, node: n1, criticalFrom: 3946}
