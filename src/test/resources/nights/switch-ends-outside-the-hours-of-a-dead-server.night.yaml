# resolved is the last word: n1 is dead, and db-chat does not know from 03:53 to 03:54:30
seed: 930602
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:53:00-27:45:00, receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4080
events:
- Outage: {span: 03:28:30-03:45:30, nodes: [n4, n5]}
- Outage: {span: 03:38:44-04:04:51, nodes: [n1]}
- Answer: {span: 03:52:57, choice: 752, lasts: 540}
- Chosen: {span: 03:52:57, receiver: pagerduty, alert: "node_failure n1"}
