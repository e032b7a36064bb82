# a call is repeated: ops-a-phone gets "escalated component_unhealthy n1/site{env=prod, instance=n1:9100, job=node, switch=sw5}" at 03:32:46 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1427628
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw4}
  quorum: []
  rows: []
  windows: []
  handover: 900
events:
- DeadMethod: {span: 03:00:14-03:28:14, receiver: ops-b-phone}
- LayerFault: {span: 03:17:46-03:33:24, node: n1, layer: PROBE}
- LayerFault: {span: 03:18:44-03:28:18, node: n3, layer: PROBE}
