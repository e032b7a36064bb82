# a call is not due: manager-phone gets "escalated nodes_unreachable switch sw2" at 03:59:21 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1432579
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:45:00-03:57:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1620
events:
- Firing: {span: 03:44:21-03:54:01, name: AppServerDown, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:44:34-03:47:01, nodes: [n3]}
- Outage: {span: 03:45:31-04:25:49, nodes: [n6, n7]}
