# a response covers what was not shown: n20 is dead, and db-chat does not know from 03:14 to 03:15:30
seed: 1352422
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n20, team: db, env: prod, place: sw7}
  - {name: n9, team: db, env: prod, place: sw6}
  - {name: n28, team: db, env: prod, place: sw2}
  - {name: n25, team: web, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw10}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: n24, team: shop, env: prod, place: sw7}
  - {name: n2, team: web, env: prod, place: sw11}
  - {name: n14, team: web, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:14:00-27:10:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- Outage: {span: 03:07:00-03:17:00, nodes: [n20, n9, n28, n25, n6]}
- OutageResponse: {span: 03:08:00, kind: ACKNOWLEDGE_FOR_A_TEAM, choice: 350}
- Chosen: {span: 03:08:00, receiver: slack, alert: "nodes_down n20 and others"}
- Answer: {span: 03:09:10, choice: 716, lasts: 141}
- Chosen: {span: 03:09:10, receiver: slack, alert: "nodes_down n20 and others"}
