# resolved is the last word: n1 is dead, and shop-chat does not know from 03:24:02 to 03:25:32
seed: 1410934
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw4, appTeam: shop}
  - {name: n13, team: shop, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw5, appTeam: db}
  - {name: n20, team: db, env: prod, place: sw4}
  - {name: n21, team: db, env: prod, place: sw4}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:29:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:19:00, receivers: [web-chat], steps: [{to: [web-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 5100
events:
- Outage: {span: 03:05:12-03:33:21, nodes: [n4]}
- LayerFault: {span: 03:06:56-03:16:04, node: n1, layer: PROBE}
- LayerFault: {span: 03:07:15-03:23:47, node: n2, layer: PROBE}
- Outage: {span: 03:08:12-03:09:19, nodes: [n14, n6, n21, n15, n13]}
- Answer: {span: 03:08:58, choice: 564}
- Chosen: {span: 03:08:58, receiver: db-a-phone, alert: "node_failure n4"}
- Outage: {span: 03:10:20-03:50:56, nodes: [n1, n14, n6, n21, n15, n13]}
- Press: {span: 03:14:24, choice: 2, late: 120}
- Chosen: {span: 03:14:24, receiver: shop-chat, alert: "quorum_lost default"}
- Answer: {span: 03:15:58, choice: 718}
- Chosen: {span: 03:15:58, receiver: shop-a-phone, alert: "nodes_down n13 and others"}
