# a call is not due: manager-phone gets "escalated AppServerDown n5{team=shop}" at 03:52:03 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1388942
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 300
events:
- DeadMethod: {span: 03:00:00-04:10:00, receiver: shop-a-phone}
- Firing: {span: 03:39:27-04:15:46, name: AppServerDown, node: n5, labels: {instance: n5:8004, job: service-8004, severity: critical, team: shop}}
- Answer: {span: 03:41:42, choice: 966}
- Chosen: {span: 03:41:42, receiver: pagerduty, alert: "AppServerDown n5{team=shop}"}
- HandBack: {span: 03:42:03, kind: PASS_ON, choice: 282, lasts: 240}
