# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_unreachable tocsin" at 03:51:09 (No acknowledgment after 17 minutes; to oncall (ops-a), manager)
seed: 1422798
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: test, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:12:00-03:55:00, receivers: [web-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}, {to: [oncall, manager], after: 1020, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- DeadMethod: {span: 03:00:00-04:27:00, receiver: ops-b-phone}
- Firing: {span: 03:12:24-03:43:32, name: HighErrorRate, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: db}}
- Outage: {span: 03:29:01-03:44:01, nodes: [n4, n2]}
- Outage: {span: 03:33:49-04:03:23, nodes: [n1, n5, n6]}
- Answer: {span: 03:39:48, choice: 580}
- Chosen: {span: 03:39:48, receiver: web-chat, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:43:11-04:10:37, nodes: [site1]}
