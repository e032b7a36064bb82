# a call is repeated: ops-b-phone gets "escalated node_failure n2" at 03:56:45 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1424102
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw9}
  - {name: n14, team: db, env: prod, place: sw9}
  quorum: []
  rows: []
  windows: []
  handover: 4500
events:
- DeadMethod: {span: 03:00:00-03:45:00, receiver: ops-a-phone}
- Outage: {span: 03:34:10-03:41:10, nodes: [n14]}
- Outage: {span: 03:34:22-04:08:58, nodes: [n2]}
