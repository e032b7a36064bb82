# a call is repeated: ops-a-phone gets "escalated component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw3}" at 04:00:36 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1395334
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 1020
events:
- DeadMethod: {span: 03:16:48-03:49:48, receiver: ops-b-phone}
- LayerFault: {span: 03:45:36-04:01:43, node: n4, layer: PROBE}
- LayerFault: {span: 03:46:20-04:01:39, node: n1, layer: PROBE}
- LayerFault: {span: 03:48:13-04:01:57, node: n2, layer: PROBE}
