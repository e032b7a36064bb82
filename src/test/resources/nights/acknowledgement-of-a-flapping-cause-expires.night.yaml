# The acknowledgement of a flapping server expires while it is up. Its alert of Prometheus waits for the next repetition.
seed: 813603
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2940
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:23:05-03:25:05, nodes: [n3]}
- Outage: {span: 03:26:05-03:28:05, nodes: [n3]}
- Outage: {span: 03:29:05-03:31:05, nodes: [n3]}
- Outage: {span: 03:32:05-03:34:05, nodes: [n3]}
- Answer: {span: 03:32:50, choice: 654}
- Chosen: {span: 03:32:50, receiver: ops-a-phone, alert: "node_failure n3"}
- HandBack: {span: 03:34:09, kind: CHANGE_DURATION, choice: 677, lasts: 360}
- Outage: {span: 03:35:05-03:37:05, nodes: [n3]}
- Firing: {span: 03:37:12-03:51:05, name: LoginFails, node: n3, labels: {instance: n3:9017, job: service-9017, severity: critical, team: shop}}
- Outage: {span: 03:38:05-03:40:05, nodes: [n3]}
