# A response covers a lost quorum only after that has escalated.
seed: 4088
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: test, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 1020, every: 1200}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3600
events:
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:21:18-03:37:58, nodes: [site4, site3, site2, site1, n1, n2]}
- Firing: {span: 03:21:47-03:22:58, name: AppServerDown, node: n2, labels: {instance: n2:8000, job: service-8000, severity: warning, team: db}}
- Answer: {span: 03:21:55, choice: 966}
- Answer: {span: 03:21:55, choice: 913, lasts: 720}
- Relabel: {span: 03:21:55, node: n2, team: db}
- Chosen: {span: 03:21:55, receiver: db-chat, alert: "nodes_unreachable tocsin"}
- Chosen: {span: 03:21:55, receiver: slack, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:22:06, choice: 198}
- Chosen: {span: 03:22:06, receiver: pagerduty, alert: "quorum_lost default"}
- Answer: {span: 03:22:23, choice: 213}
- HandBack: {span: 03:22:40, kind: WITHDRAW, choice: 325, lasts: 240}
- HandBack: {span: 03:26:08, kind: WITHDRAW, choice: 425, lasts: 240}
- Restart: {span: 03:27:58}
