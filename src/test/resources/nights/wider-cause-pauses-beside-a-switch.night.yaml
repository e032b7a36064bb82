# a response covers what was not shown: nodes_unreachable tocsin stands, and slack does not know from 03:28:28 to 03:29:58
seed: 1121894
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-27:29:00, receivers: [shop-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:31:00-27:29:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 480}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:14:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 180}, {to: [web-oncall, web-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- LostExporter: {span: 03:11:10-03:34:54, node: n1}
- Press: {span: 03:18:10, silences: true, choice: 932}
- Chosen: {span: 03:18:10, receiver: web-chat, alert: "node_silent n1"}
- Outage: {span: 03:18:17-03:33:26, nodes: [n2]}
- Outage: {span: 03:20:54-03:34:54, nodes: [n1]}
- LayerFault: {span: 03:21:50-03:29:21, node: n3, layer: PROBE}
- Answer: {span: 03:21:50, choice: 879}
- Chosen: {span: 03:21:50, receiver: shop-pager, alert: "component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw2}"}
- LayerFault: {span: 03:26:12-03:29:22, node: n3, layer: DISK}
- Outage: {span: 03:27:31-03:37:01, nodes: [site1]}
- Answer: {span: 03:28:28, choice: 665, lasts: 96}
- Chosen: {span: 03:28:28, receiver: web-chat, alert: "nodes_unreachable tocsin"}
