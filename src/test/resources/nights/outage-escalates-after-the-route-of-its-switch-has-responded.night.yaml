# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n1 and others" at 03:11:41 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1120547
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw9}
  - {name: n2, team: db, env: prod, place: sw8}
  - {name: n4, team: web, env: prod, place: sw3}
  - {name: n6, team: web, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n8, team: web, env: prod, place: sw2}
  - {name: n9, team: db, env: prod, place: sw9}
  - {name: n10, team: web, env: prod, place: sw6}
  - {name: n11, team: db, env: prod, place: sw1}
  - {name: n12, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall, db-lead], steps: [], delay: 240, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- Outage: {span: 03:06:21-03:13:28, nodes: [n4, n9, n10, n1, n2]}
- Firing: {span: 03:06:31-03:13:58, name: QueueStuck, node: n4, labels: {instance: n4:8049, job: service-8049, severity: critical, team: db}}
- Press: {span: 03:09:28, silences: true, choice: 758}
- Chosen: {span: 03:09:28, receiver: pagerduty, alert: "nodes_down n1 and others"}
