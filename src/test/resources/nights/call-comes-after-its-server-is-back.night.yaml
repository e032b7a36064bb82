# an alert escalates while its readings are normal: db-a-call gets "escalated node_failure n4" at 03:35:05 (the earlier contact methods of db-a are not waited for)
seed: 1369642
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 960, every: 1140}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 660}
- DeadMethod: {span: 03:00:00-03:36:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-03:33:00, receiver: db-a-call}
- LostExporter: {span: 03:08:00-03:34:50, node: n4}
- Outage: {span: 03:17:22-03:22:42, nodes: [site1]}
- Outage: {span: 03:17:50-03:34:50, nodes: [n3, n2, n4]}
