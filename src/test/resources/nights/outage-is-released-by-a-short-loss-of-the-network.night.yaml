# a step is missed: HighErrorRate fires, and manager is not called by "manager after 17m every 18m" from 03:19 to 03:37
seed: 1423108
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw8}
  - {name: n5, team: shop, env: prod, place: sw8}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: n8, team: web, env: prod, place: sw8, appTeam: shop}
  - {name: n9, team: shop, env: test, place: sw1}
  - {name: n10, team: web, env: prod, place: sw3}
  - {name: n11, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n12, team: shop, env: prod, place: sw5}
  - {name: n13, team: db, env: prod, place: sw5}
  - {name: n14, team: web, env: test, place: sw3}
  - {name: n15, team: shop, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}, {to: [manager], after: 1020, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1620
events:
- Firing: {span: 03:12:33-03:43:48, name: HighErrorRate, node: n4, labels: {instance: n4:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:13:30-03:36:48, nodes: [n4, n1, n15, n9, n5, n13, n10]}
- Outage: {span: 03:16:30-03:18:30, nodes: [n6]}
