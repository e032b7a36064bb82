# a call is repeated: web-lead-phone gets "fired AppServerDown n4{team=web}" at 03:43:41 (reminder: still not acknowledged)
seed: 1325048
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw6}
  - {name: n4, team: web, env: test, place: sw3}
  - {name: n7, team: web, env: prod, place: sw1}
  - {name: n20, team: web, env: prod, place: sw8}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-lead], steps: [], groupWait: 30, continues: true, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 540}
- Firing: {span: 03:09:26-03:34:26, name: HighErrorRate, node: n7, labels: {instance: n7:8004, job: service-8004, severity: warning, team: web}}
- LayerFault: {span: 03:23:11-03:41:10, node: n3, layer: PROXY}
- Outage: {span: 03:23:17-03:37:17, nodes: [n7]}
- Outage: {span: 03:24:03-03:45:58, nodes: [site4, site3, site2, site1]}
- Answer: {span: 03:25:59, choice: 402, lasts: 240}
- Chosen: {span: 03:25:59, receiver: web-lead-phone, alert: "node_failure n7"}
- Answer: {span: 03:30:43, choice: 920}
- Chosen: {span: 03:30:43, receiver: slack, alert: "nodes_down n7 and others"}
- Answer: {span: 03:30:53, choice: 860}
- Chosen: {span: 03:30:53, receiver: web-chat, alert: "node_failure n7"}
- Firing: {span: 03:31:05-04:13:35, name: AppServerDown, node: n4, labels: {instance: n4:8003, job: service-8003, severity: critical, team: web}}
- HandBack: {span: 03:33:41, kind: WITHDRAW, choice: 900, lasts: 60}
