# a response covers what was not shown: the quorum is lost, and oncall does not know from 03:47:26 to 03:48:56
seed: 1322416
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 900, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- Outage: {span: 03:28:16-04:10:43, nodes: [n1, n2]}
- Answer: {span: 03:35:26, choice: 981, lasts: 720}
- Chosen: {span: 03:35:26, receiver: db-chat, alert: "quorum_lost default"}
