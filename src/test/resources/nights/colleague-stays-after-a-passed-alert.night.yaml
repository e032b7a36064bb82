# somebody off the route is called: db-lead-phone gets "fired nodes_down n11 and others" at 04:04:52 (5 of 10 servers went down at 04:00 UTC: n11, n12, n13 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1324857
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: test, place: sw7}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: n13, team: shop, env: test, place: sw6}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n15, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- Silence: {span: 03:44:53-04:08:01, matchers: [{label: node, values: [n1, n14, n3, n4, n6]}]}
- Outage: {span: 03:45:23-04:04:22, nodes: [n6]}
- Firing: {span: 03:45:41-04:02:00, name: HighErrorRate, node: n12, labels: {instance: n12:8004, job: service-8004, severity: critical, team: db}}
- Answer: {span: 03:52:00, choice: 176}
- Chosen: {span: 03:52:00, receiver: db-a-phone, alert: "HighErrorRate n12{team=db}"}
- HandBack: {span: 03:55:37, kind: PASS_ON, choice: 659, lasts: 420}
- Outage: {span: 04:00:23-04:16:23, nodes: [n8, n12, n11, n13, n15]}
