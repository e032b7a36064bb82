# a call is not due: db-a-phone gets "fired nodes_unreachable switch sw1" at 03:31:54 (switch sw1 may be down: n2 and n5 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1421417
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2, appTeam: db}
  - {name: n2, team: web, env: test, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: test, place: sw2}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:29:00-03:50:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 1200, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4020
events:
- Outage: {span: 03:20:24-03:31:24, nodes: [n4]}
- Outage: {span: 03:20:44-03:39:24, nodes: [site1]}
- Outage: {span: 03:23:35-03:42:19, nodes: [n2, n5]}
- Firing: {span: 03:26:36-03:49:19, name: AppServerDown, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: db}}
