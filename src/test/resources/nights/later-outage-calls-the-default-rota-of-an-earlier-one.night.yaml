# somebody off the route is called: ops-a-phone gets "fired nodes_down n20 and others" at 03:43 (5 of 10 servers went down at 03:42 UTC: n20, n29, site1 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1403577
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n20, team: web, env: prod, place: sw1}
  - {name: n29, team: db, env: prod, place: sw7}
  - {name: n27, team: db, env: prod, place: sw4}
  - {name: n6, team: shop, env: prod, place: sw11}
  - {name: n11, team: web, env: prod, place: sw7}
  - {name: n25, team: shop, env: prod, place: sw3}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:45:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 720, every: 720}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:22:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 720, every: 1020}], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5160
events:
- Outage: {span: 03:07:00-03:08:14, nodes: [n20, n29, n27, n6, n11]}
- Silence: {span: 03:09:16-03:21:31, matchers: [{label: node, values: [n6]}]}
- Outage: {span: 03:12:16-03:13:39, nodes: [n20, n29, n27, n6, n11]}
- Outage: {span: 03:17:18-03:19:00, nodes: [n20, n29, n27, n6, n11]}
- Outage: {span: 03:20:21-03:21:33, nodes: [n20, n29, n27, n6, n11]}
- Press: {span: 03:21:34, silences: true, choice: 496}
- Chosen: {span: 03:21:34, receiver: noc, alert: "nodes_unreachable switch sw7"}
- Outage: {span: 03:26:25-03:37:25, nodes: [n20, n29, n27, n6, n11]}
- Outage: {span: 03:42:25-03:46:25, nodes: [n20, n29]}
- Outage: {span: 03:42:29-03:52:25, nodes: [site3, site2, site1]}
