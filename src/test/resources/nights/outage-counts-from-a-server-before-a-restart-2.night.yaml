# an alert escalates while its readings are normal: ops-a-phone gets "escalated nodes_down n2 and others" at 03:30:37 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1336648
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4980
events:
- Outage: {span: 03:11:09-03:12:12, nodes: [n6]}
- LostExporter: {span: 03:22:30-03:44:28, node: n4}
- LostExporter: {span: 03:22:30-03:44:28, node: n5}
- LostExporter: {span: 03:22:30-03:44:28, node: n2}
- Restart: {span: 03:24:37}
- Outage: {span: 03:24:43-03:44:34, nodes: [site2, site1]}
