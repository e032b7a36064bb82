# a route is not told: n4 has component_unhealthy, and noc does not know from 03:24:28 to 03:29:58
seed: 1354367
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: test, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:26:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 540, every: 540}], continues: true, delay: 60, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [oncall, manager], after: 1440, every: 1020}], groupWait: 30, delay: 240, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1, n3]}
- Outage: {span: 03:15:53-03:48:31, nodes: [n3]}
- LayerFault: {span: 03:16:55-03:48:16, node: n2, layer: PROBE}
- LayerFault: {span: 03:17:42-03:33:43, node: n4, layer: PROBE}
- Silence: {span: 03:18:04-03:24:28, matchers: [{label: node, values: [n4]}]}
- Restart: {span: 03:23:00}
