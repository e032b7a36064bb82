# resolved is the last word: site3 is dead, and slack does not know from 03:56 to 03:57:30
seed: 1110948
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:46:00-03:56:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1320, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5400
events:
- Outage: {span: 03:12:14-03:51:33, nodes: [n3]}
- Outage: {span: 03:12:58-03:57:33, nodes: [site4, site3, site2, site1]}
- Answer: {span: 03:54:25, choice: 954}
- Chosen: {span: 03:54:25, receiver: db-chat, alert: "node_failure site3"}
