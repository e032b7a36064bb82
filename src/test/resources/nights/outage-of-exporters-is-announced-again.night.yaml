# a call is repeated: slack gets "fired nodes_down n1 and others" at 03:25:27 (5 of 12 servers stopped reporting at 03:19 UTC: n1, n14, n24 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1414014
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw4}
  - {name: n19, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: prod, place: sw5}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n26, team: db, env: prod, place: sw1}
  - {name: n32, team: shop, env: prod, place: sw3}
  - {name: n28, team: db, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw3}
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n8, team: db, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-lead], steps: [{to: [db-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 1800, every: 1800}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2520
events:
- Outage: {span: 03:11:00-03:12:27, nodes: [n5, n19, n3, n4, n26, n32]}
- Outage: {span: 03:14:20-03:16:04, nodes: [n5, n19, n3, n4, n26, n32]}
- Outage: {span: 03:17:21-03:18:59, nodes: [n5, n19, n3, n4, n26, n32]}
- LostExporter: {span: 03:19:53-03:41:33, node: n1}
- LostExporter: {span: 03:19:53-03:41:33, node: n24}
- LostExporter: {span: 03:19:53-03:41:33, node: n28}
- LostExporter: {span: 03:19:53-03:41:33, node: n8}
- LostExporter: {span: 03:19:53-03:41:33, node: n14}
- Outage: {span: 03:20:57-03:23:44, nodes: [n5, n19, n3, n4, n26, n32]}
- OutageResponse: {span: 03:22:07, kind: ACKNOWLEDGE, choice: 830}
- Chosen: {span: 03:22:07, receiver: shop-a-phone, alert: "nodes_down n1 and others"}
- Outage: {span: 03:24:57-03:27:57, nodes: [n5]}
- Press: {span: 03:25:17, choice: 25}
- Chosen: {span: 03:25:17, receiver: pagerduty, alert: "nodes_unreachable switch sw1"}
