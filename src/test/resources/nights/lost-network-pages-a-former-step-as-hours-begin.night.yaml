# a call is not due: db-a-phone gets "fired nodes_unreachable tocsin" at 03:42 (tocsin cannot reach 3 of 3 nodes, n1, n2 and n7: its network or theirs is down (you are notified because it causes alerts that are routed to you))
seed: 1402649
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1, appTeam: db}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n7, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:42:00-27:34:00, receivers: [db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-04:13:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:20:57-03:51:28, nodes: [n1, n2, n7]}
- Answer: {span: 03:33:45, choice: 182, lasts: 423}
- Chosen: {span: 03:33:45, receiver: pagerduty, alert: "nodes_unreachable tocsin"}
