# a call is repeated: ops-a-phone gets "escalated node_silent n2" at 04:09:57 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1344997
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2760
events:
- DeadMethod: {span: 03:03:14-04:06:14, receiver: ops-b-phone}
- Outage: {span: 03:41:26-04:05:48, nodes: [n4]}
- LostExporter: {span: 03:49:22-04:31:08, node: n2}
