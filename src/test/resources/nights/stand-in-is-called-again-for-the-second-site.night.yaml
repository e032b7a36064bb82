# a call is repeated: ops-b-phone gets "escalated node_failure site1" at 04:07:04 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1351618
installation:
  teams: [db, shop]
  nodes:
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4620
events:
- DeadMethod: {span: 03:00:49-03:58:49, receiver: ops-a-phone}
- Outage: {span: 03:51:29-04:08:15, nodes: [site2, site1]}
- Answer: {span: 04:00:22, choice: 794, lasts: 600}
- Chosen: {span: 04:00:22, receiver: slack, alert: "node_failure site2"}
