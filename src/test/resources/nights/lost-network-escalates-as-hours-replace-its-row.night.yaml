# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:27:21 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1424617
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: test, place: sw6}
  - {name: n7, team: db, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:27:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 1500, every: 600}], groupBy: "", unless: []}
  windows: []
  handover: 5160
events:
- Outage: {span: 03:11:46-03:31:23, nodes: [n7]}
- Outage: {span: 03:12:34-03:31:23, nodes: [n9]}
- Outage: {span: 03:13:48-03:31:30, nodes: [n3]}
