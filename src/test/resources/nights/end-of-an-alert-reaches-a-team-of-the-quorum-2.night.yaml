# somebody off the route is informed: db-chat gets "resolved AppServerDown n1{team=shop}" at 03:50:02 (back to normal)
seed: 1210651
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-27:16:00, receivers: [db-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- Firing: {span: 03:07:44-03:50:02, name: AppServerDown, node: n1, labels: {instance: n1:8003, job: service-8003, severity: critical, team: shop}}
- Outage: {span: 03:46:21-03:47:47, nodes: [n1, n2]}
- Answer: {span: 03:46:37, choice: 802}
- Chosen: {span: 03:46:37, receiver: ops-b-phone, alert: "AppServerDown n1{team=shop}"}
