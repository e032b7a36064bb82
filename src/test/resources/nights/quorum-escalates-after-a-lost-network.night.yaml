# an alert escalates while its readings are normal: manager-phone gets "escalated quorum_lost default" at 03:35:25 (No acknowledgment after 30 minutes, quorum is lost; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1419594
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: test, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 300
events:
- Outage: {span: 03:04:45-03:34:05, nodes: [n1, n2]}
- LayerFault: {span: 03:10:17-03:22:46, node: n4, layer: PROBE}
- Outage: {span: 03:12:13-03:55:50, nodes: [n4]}
