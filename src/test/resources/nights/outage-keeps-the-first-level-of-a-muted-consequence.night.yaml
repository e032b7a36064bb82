# a call is not due: ops-a-phone gets "escalated nodes_down n16 and others" at 03:46:25 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1394402
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw7}
  - {name: n7, team: db, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n16, team: web, env: prod, place: sw4}
  - {name: n17, team: db, env: test, place: sw8}
  - {name: n18, team: web, env: prod, place: sw9}
  - {name: n19, team: db, env: prod, place: sw6}
  - {name: n20, team: db, env: prod, place: sw4}
  - {name: n21, team: web, env: test, place: sw3, appTeam: web}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:44:00, receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- Firing: {span: 03:41:25-04:31:33, name: HighErrorRate, node: n4, labels: {instance: n4:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:41:40-04:24:33, nodes: [n7, n4, n16, n8, n20]}
