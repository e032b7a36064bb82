# an alert escalates while its readings are normal: manager-phone gets "escalated quorum_lost default" at 03:38:19 (No acknowledgment after 30 minutes, quorum is lost; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1365527
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: test, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 1560
events:
- LayerFault: {span: 03:06:06-03:36:39, node: n4, layer: PROBE}
- Outage: {span: 03:07:39-03:36:37, nodes: [n1, n2]}
- LostExporter: {span: 03:24:25-03:49:03, node: n4}
