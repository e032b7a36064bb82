# an acknowledged alert escalates: ops-b-phone gets "escalated nodes_down n1 and others" at 03:54:48 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1397154
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw5}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n14, team: shop, env: test, place: sw4}
  - {name: n15, team: db, env: test, place: sw6}
  - {name: n16, team: shop, env: prod, place: sw3}
  - {name: n17, team: web, env: test, place: sw1, appTeam: web}
  - {name: n18, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:34:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1080}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1620
events:
- Firing: {span: 03:34:07-04:13:54, name: HighErrorRate, node: n7, labels: {instance: n7:8005, job: service-8005, severity: critical, team: db}}
- Firing: {span: 03:42:03-03:58:01, name: HighErrorRate, labels: {job: service-8004, severity: critical, team: shop}}
- Outage: {span: 03:49:28-04:16:52, nodes: [n18, n7, n4, n5, n1]}
- Answer: {span: 03:49:31, choice: 103}
- Chosen: {span: 03:49:31, receiver: shop-b-phone, alert: "HighErrorRate default{team=shop}"}
- Press: {span: 03:51:23, silences: true, choice: 513}
- Chosen: {span: 03:51:23, receiver: manager-phone, alert: "nodes_down n1 and others"}
