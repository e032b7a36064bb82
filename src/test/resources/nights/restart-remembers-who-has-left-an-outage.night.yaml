# resolved is the last word: n6 is dead, and shop-oncall does not know from 03:35:11 to 03:38:11
seed: 1303294
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw7}
  - {name: n4, team: shop, env: prod, place: sw5}
  - {name: n6, team: shop, env: prod, place: sw7}
  - {name: n15, team: shop, env: prod, place: sw7}
  - {name: n16, team: db, env: prod, place: sw8}
  - {name: n18, team: db, env: prod, place: sw7}
  - {name: n19, team: shop, env: prod, place: sw3}
  - {name: n20, team: db, env: prod, place: sw8}
  - {name: n21, team: db, env: prod, place: sw6}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:33:00-27:30:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 720}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:33:00-27:30:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:33:00-27:30:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 840, every: 660}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- LostExporter: {span: 03:20:58-03:41:56, node: n6}
- LostExporter: {span: 03:20:58-03:41:56, node: n21}
- LostExporter: {span: 03:20:58-03:41:56, node: n4}
- LostExporter: {span: 03:20:58-03:41:56, node: n15}
- LostExporter: {span: 03:20:58-03:41:56, node: n16}
- Silence: {span: 03:23:54-03:48:05, matchers: [{label: team, values: [db]}]}
- LayerFault: {span: 03:24:52-03:36:03, node: n1, layer: PROBE}
- Answer: {span: 03:25:20, choice: 504}
- Chosen: {span: 03:25:20, receiver: shop-chat, alert: "component_unhealthy n1/site{env=prod, instance=n1:9100, job=node, switch=sw7}"}
- Press: {span: 03:27:42, choice: 131}
- Chosen: {span: 03:27:42, receiver: shop-chat, alert: "nodes_down n15 and others"}
- Outage: {span: 03:28:56-03:41:56, nodes: [n6, n21, n4, n15, n16]}
- Answer: {span: 03:31:09, choice: 233}
- Chosen: {span: 03:31:09, receiver: pagerduty, alert: "node_failure n6"}
- Restart: {span: 03:31:24}
