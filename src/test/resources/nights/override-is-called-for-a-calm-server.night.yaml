# an alert escalates while its readings are normal: ops-a-phone gets "escalated node_failure n7" at 03:22:24 (ops-a is on call now, in place of ops-b)
seed: 1306343
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 480
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 240, every: 240, onlyCritical: true}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:09:43-03:10:35, nodes: [n7]}
- Outage: {span: 03:11:40-03:12:36, nodes: [n7]}
- Outage: {span: 03:13:16-03:14:26, nodes: [n7]}
- Outage: {span: 03:15:19-03:16:11, nodes: [n7]}
- Takeover: {span: 03:17:22-03:52:19, rota: oncall, person: ops-a}
