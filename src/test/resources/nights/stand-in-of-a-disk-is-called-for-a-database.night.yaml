# a call is repeated: ops-a-phone gets "escalated postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:54:25 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1433488
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 1680
events:
- DeadMethod: {span: 03:00:00-03:44:00, receiver: ops-b-phone}
- LayerFault: {span: 03:23:11-03:47:51, node: n2, layer: DISK}
- LayerFault: {span: 03:38:55-04:01:20, node: n2, layer: DATABASE}
