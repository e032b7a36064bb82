# somebody off the route is informed: web-chat gets "resolved postgresql_down n9/pg_up{env=prod, instance=n9:9100, job=node, switch=sw3}" at 03:43:24 (back to normal)
seed: 1432547
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n32, team: web, env: prod, place: sw5}
  - {name: n29, team: shop, env: prod, place: sw2}
  - {name: n30, team: db, env: prod, place: sw1}
  - {name: n9, team: db, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw5}
  - {name: n7, team: db, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- Outage: {span: 03:08:00-03:09:40, nodes: [n32, n29, n30, n9, n4]}
- Outage: {span: 03:11:20-03:12:37, nodes: [n32, n29, n30, n9, n4]}
- Outage: {span: 03:14:32-03:16:32, nodes: [n32, n29, n30, n9, n4]}
- LayerFault: {span: 03:17:38-03:43:24, node: n9, layer: DATABASE}
- Outage: {span: 03:18:02-03:19:32, nodes: [n32, n29, n30, n9, n4]}
- Outage: {span: 03:20:48-03:22:27, nodes: [n32, n29, n30, n9, n4]}
- Outage: {span: 03:23:33-03:25:12, nodes: [n32, n29, n30, n9, n4]}
- OutageResponse: {span: 03:33:25, kind: RESOLVE, choice: 65}
- Chosen: {span: 03:33:25, receiver: pagerduty, alert: "nodes_down n29 and others"}
