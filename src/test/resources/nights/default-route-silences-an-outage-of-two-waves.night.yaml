# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n11 and others" at 03:21:37 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1412078
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n14, team: shop, env: prod, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw9}
  - {name: n18, team: db, env: test, place: sw4}
  - {name: n19, team: db, env: prod, place: sw2}
  - {name: n20, team: shop, env: prod, place: sw7}
  - {name: n21, team: shop, env: prod, place: sw8}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5280
events:
- Firing: {span: 03:03:02-03:39:44, name: HighErrorRate, node: n17, labels: {instance: n17:8003, job: service-8003, severity: warning, team: shop}}
- Outage: {span: 03:15:18-03:58:54, nodes: [n14, n3]}
- Outage: {span: 03:16:17-03:58:54, nodes: [n17, n11, n9]}
- Press: {span: 03:18:36, silences: true, choice: 809}
- Chosen: {span: 03:18:36, receiver: pagerduty, alert: "nodes_down n11 and others"}
