# an acknowledged alert escalates: ops-b-phone gets "escalated nodes_unreachable switch sw2" at 03:36:27 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1411524
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- DeadMethod: {span: 03:00:00-04:39:00, receiver: ops-a-phone}
- Outage: {span: 03:19:12-03:32:12, nodes: [n3]}
- Outage: {span: 03:30:52-03:58:58, nodes: [n2, n5]}
- Press: {span: 03:35:58, silences: true, choice: 734}
- Chosen: {span: 03:35:58, receiver: db-chat, alert: "nodes_unreachable switch sw2"}
