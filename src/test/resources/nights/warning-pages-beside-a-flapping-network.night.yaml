# a consequence is notified too early: web-a-phone gets "fired QueueStuck n1{team=web}" at 03:42:43 (QueueStuck)
seed: 1424477
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n25, team: db, env: prod, place: sw4}
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n8, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:44:00, receivers: [web-chat, web-oncall], delay: 240, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- Outage: {span: 03:22:50-03:24:31, nodes: [n10, n4, n25, n24, n1, n19, n8]}
- Outage: {span: 03:25:50-03:27:20, nodes: [n10, n4, n25, n24, n1, n19, n8]}
- Outage: {span: 03:28:18-03:30:17, nodes: [n10, n4, n25, n24, n1, n19, n8]}
- Outage: {span: 03:32:16-03:35:09, nodes: [n10, n4, n25, n24, n1, n19, n8]}
- Outage: {span: 03:38:28-03:43:28, nodes: [n10, n4, n25, n24, n1, n19, n8]}
- Firing: {span: 03:38:43-03:43:58, name: QueueStuck, node: n1, labels: {instance: n1:8052, job: service-8052, severity: warning, team: web}}
