# a server of an outage is notified by itself: noc gets "fired node_failure n23" at 03:06:35 (n23 is down: nothing heard since 03:05 UTC, n23:9100 cannot be reached)
seed: 1398634
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n14, team: web, env: prod, place: sw5}
  - {name: n21, team: db, env: prod, place: sw3}
  - {name: n23, team: shop, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n2, team: db, env: prod, place: sw4}
  - {name: n5, team: shop, env: prod, place: sw4}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n28, team: shop, env: prod, place: sw7}
  - {name: n19, team: db, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw6}
  - {name: n4, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc, shop-oncall], steps: [{to: [noc], after: 1980, every: 1980}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- LostExporter: {span: 03:04:59-03:24:36, node: n5}
- LostExporter: {span: 03:04:59-03:24:36, node: n6}
- LostExporter: {span: 03:04:59-03:24:36, node: n15}
- LostExporter: {span: 03:04:59-03:24:36, node: n28}
- LostExporter: {span: 03:04:59-03:24:36, node: n19}
- Outage: {span: 03:06:00-03:07:54, nodes: [n14, n21, n23, n3, n2]}
- Press: {span: 03:06:10, choice: 362}
- Chosen: {span: 03:06:10, receiver: shop-chat, alert: "nodes_down n15 and others"}
