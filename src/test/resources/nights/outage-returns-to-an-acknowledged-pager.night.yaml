# The acknowledgement of an outage expires, and hours then route it to PagerDuty again, which must ring.
seed: 7737
installation:
  teams: [db, shop]
  nodes:
  - {name: n15, team: db, env: prod, place: sw7}
  - {name: n16, team: shop, env: prod, place: sw8}
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n11, team: shop, env: prod, place: sw5}
  - {name: n2, team: db, env: test, place: sw1}
  - {name: n28, team: shop, env: prod, place: sw1}
  - {name: n17, team: db, env: prod, place: sw6}
  - {name: n8, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:29:00-03:43:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1080, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 360, every: 300, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- LostExporter: {span: 03:17:28-03:47:57, node: n28}
- LostExporter: {span: 03:17:28-03:47:57, node: n11}
- LostExporter: {span: 03:17:28-03:47:57, node: n16}
- LostExporter: {span: 03:17:28-03:47:57, node: n8}
- LostExporter: {span: 03:17:28-03:47:57, node: n17}
- LayerFault: {span: 03:36:59-03:44:25, node: n15, layer: DATABASE}
- Answer: {span: 03:38:01, choice: 459, lasts: 240}
- Chosen: {span: 03:38:01, receiver: ops-a-phone, alert: "nodes_down n11 and others"}
