# a consequence is notified too early: db-chat gets "fired AppServerDown n18{team=db}" at 03:34:04 (AppServerDown)
seed: 1363744
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw4}
  - {name: n9, team: shop, env: test, place: sw2}
  - {name: n10, team: shop, env: test, place: sw1}
  - {name: n16, team: shop, env: prod, place: sw4}
  - {name: n18, team: db, env: prod, place: sw4}
  - {name: n20, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-09:40:00, receivers: [db-chat], groupWait: 120, delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Outage: {span: 03:21:01-03:23:01, nodes: [n6, n16, n20, n9, n18, n10]}
- Outage: {span: 03:23:48-03:25:25, nodes: [n6, n16, n20, n9, n18, n10]}
- Outage: {span: 03:27:21-03:28:43, nodes: [n6, n16, n20, n9, n18, n10]}
- Firing: {span: 03:29:04-03:45:06, name: AppServerDown, node: n18, labels: {instance: n18:8005, job: service-8005, severity: warning, team: db}}
- Outage: {span: 03:30:24-03:31:42, nodes: [n6, n16, n20, n9, n18, n10]}
- Outage: {span: 03:32:58-04:07:30, nodes: [n6, n16, n20, n9, n18, n10]}
