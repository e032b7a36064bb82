# a warning that was over by the morning is sent: ops-a-phone gets "resolved HighErrorRate n3{team=shop}" at 04:12 (back to normal)
seed: 940015
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 660}
- Firing: {span: 03:19:59-03:45:29, name: HighErrorRate, node: n3, labels: {instance: n3:8000, job: service-8000, severity: warning, team: shop}}
- QuietHours: {span: 03:20:00-04:12:00, person: ops-a}
- Firing: {span: 03:20:52-03:28:02, name: HighErrorRate, node: n2, labels: {instance: n2:8004, job: service-8004, severity: critical, team: shop}}
