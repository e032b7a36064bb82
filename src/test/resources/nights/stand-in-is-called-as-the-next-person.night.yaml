# a call is repeated: ops-a-phone gets "escalated component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw3}" at 03:34:49 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 930877
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 900
events:
- DeadMethod: {span: 03:00:00-03:30:00, receiver: ops-b-phone}
- LayerFault: {span: 03:19:13-03:35:15, node: n4, layer: PROXY}
- LayerFault: {span: 03:19:49-03:35:25, node: n2, layer: PROBE}
