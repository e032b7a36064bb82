# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n11 and others" at 03:28:23 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1415287
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n7, team: db, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw3}
  - {name: n11, team: web, env: prod, place: sw2}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n13, team: web, env: prod, place: sw4}
  - {name: n14, team: web, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 180}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2640
events:
- Outage: {span: 03:22:48-03:58:30, nodes: [n9, n6, n11, n14, n7]}
- Press: {span: 03:26:03, choice: 789}
- Chosen: {span: 03:26:03, receiver: web-chat, alert: "nodes_down n11 and others"}
