# a response covers what was not shown: nodes_unreachable tocsin stands, and slack does not know from 03:57 to 03:58:30
seed: 1387172
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- Outage: {span: 03:43:04-04:05:34, nodes: [n1]}
- Firing: {span: 03:48:15-04:12:34, name: AppServerDown, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: web}}
- Outage: {span: 03:53:03-03:58:52, nodes: [site4, site3, site2, site1]}
- Press: {span: 03:57:00, choice: 925, late: 167}
- Chosen: {span: 03:57:00, receiver: db-chat, alert: "nodes_unreachable tocsin"}
