# an acknowledged alert escalates: ops-b-phone gets "escalated nodes_unreachable tocsin" at 03:22:05 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1421292
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: test, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 3600
events:
- DeadMethod: {span: 03:00:00-04:08:00, receiver: ops-a-phone}
- Outage: {span: 03:16:45-03:39:05, nodes: [site1, n1, n2]}
- Answer: {span: 03:17:55, choice: 473}
- Chosen: {span: 03:17:55, receiver: manager-phone, alert: "nodes_unreachable tocsin"}
