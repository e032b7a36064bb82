# an alert escalates while its readings are normal: manager-phone gets "escalated quorum_lost default" at 03:42:07 (No acknowledgment after 15 minutes, quorum is lost; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1360007
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw9}
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw4}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 2640
events:
- Outage: {span: 03:26:27-03:38:18, nodes: [n2, n3]}
- LayerFault: {span: 03:26:48-03:50:42, node: n4, layer: PROBE}
- Outage: {span: 03:33:27-03:49:27, nodes: [n4]}
