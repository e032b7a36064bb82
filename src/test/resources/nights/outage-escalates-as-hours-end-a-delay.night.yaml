# a call is not due: ops-a-phone gets "escalated nodes_down n1 and others" at 03:10:43 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1337717
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw10}
  - {name: n22, team: db, env: prod, place: sw13}
  - {name: n28, team: db, env: prod, place: sw3}
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n32, team: web, env: prod, place: sw7}
  - {name: n23, team: web, env: prod, place: sw5}
  - {name: n19, team: db, env: prod, place: sw5}
  - {name: n6, team: web, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 900, every: 1080}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:09:00-03:45:00, receivers: [shop-chat, shop-lead], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 3840
events:
- Outage: {span: 03:04:00-03:14:00, nodes: [n2, n22, n28, n1]}
- LostExporter: {span: 03:05:08-03:29:10, node: n32}
