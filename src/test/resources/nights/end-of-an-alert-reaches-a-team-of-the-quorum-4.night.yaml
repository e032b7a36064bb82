# somebody off the route is informed: shop-a-phone gets "resolved AppServerDown n1{team=db}" at 03:29:22 (back to normal)
seed: 1338559
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: test, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- Firing: {span: 03:14:11-03:29:22, name: AppServerDown, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: db}}
- Answer: {span: 03:19:53, choice: 812}
- Chosen: {span: 03:19:53, receiver: pagerduty, alert: "AppServerDown n1{team=db}"}
- Outage: {span: 03:24:03-03:27:46, nodes: [n1, n2]}
