# A team passes a wider cause to a colleague, who also hears of the switch that outlasts it.
seed: 810967
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n12, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:09:00-09:40:00, receivers: [web-chat], steps: [{to: [web-chat], after: 780, every: 780}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- Outage: {span: 03:08:46-03:32:50, nodes: [n1, n12, n2]}
- Outage: {span: 03:13:46-03:21:46, nodes: [n8]}
- Answer: {span: 03:16:11, choice: 17}
- Chosen: {span: 03:16:11, receiver: web-chat, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:16:58, kind: PASS_ON, choice: 349, lasts: 300}
