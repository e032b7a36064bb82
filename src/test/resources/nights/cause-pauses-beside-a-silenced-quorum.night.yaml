# One team acknowledges, and the servers of the other are below a silenced quorum, so the default routing pauses.
seed: 20137
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:50:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:07:36-03:19:15, nodes: [site1, n1, n2]}
- Firing: {span: 03:07:45-03:19:08, name: HighErrorRate, labels: {job: service-8001, severity: warning, team: db}}
- Outage: {span: 03:08:20-03:12:08, nodes: [n3]}
- Answer: {span: 03:10:25, choice: 149}
- Chosen: {span: 03:10:25, receiver: db-chat, alert: "node_failure site1"}
- Press: {span: 03:10:26, silences: true, choice: 595}
- Chosen: {span: 03:10:26, receiver: manager-phone, alert: "quorum_lost default"}
