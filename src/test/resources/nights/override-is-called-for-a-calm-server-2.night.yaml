# an alert escalates while its readings are normal: ops-a-phone gets "escalated node_failure n2" at 03:43:29 (ops-a is on call now, in place of ops-b)
seed: 1401690
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 600
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 180, every: 480}
- Outage: {span: 03:31:07-03:31:59, nodes: [n2]}
- Outage: {span: 03:32:52-03:34:12, nodes: [n2]}
- Outage: {span: 03:35:09-03:36:17, nodes: [n2]}
- Outage: {span: 03:37:24-03:38:22, nodes: [n2]}
- Takeover: {span: 03:39:07-04:12:31, rota: oncall, person: ops-a}
