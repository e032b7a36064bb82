# a call is repeated: ops-a-phone gets "escalated disk_usage n1/prod,n1:9100,node,/srv,sw2" at 03:54:12 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1431498
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2100
events:
- DeadMethod: {span: 03:00:00-03:45:00, receiver: ops-b-phone}
- LayerFault: {span: 03:38:12-04:06:47, node: n1, layer: DISK}
- LayerFault: {span: 03:40:13-03:56:24, node: n4, layer: PROBE}
