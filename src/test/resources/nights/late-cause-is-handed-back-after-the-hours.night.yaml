# a response covers what was not shown: n4 has disk_usage, and slack does not know from 03:39:14 to 03:40:44
seed: 1111464
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:37:00-03:51:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 780, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- LayerFault: {span: 03:26:39-03:59:40, node: n2, layer: PROBE}
- LayerFault: {span: 03:27:06-03:49:27, node: n4, layer: DISK}
- Answer: {span: 03:31:39, choice: 217}
- Chosen: {span: 03:31:39, receiver: slack, alert: "component_unhealthy n2/site{depends_on=n1, env=prod, instance=n2:9100, job=node, switch=sw3}"}
- HandBack: {span: 03:39:14, kind: WITHDRAW, choice: 954, lasts: 120}
