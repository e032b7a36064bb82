# a call is not due: ops-b-phone gets "fired node_failure n11" at 03:34:12 (n11 is down: nothing heard since 03:33 UTC, n11:9100 cannot be reached (back after 42s, so its escalation goes on) (to web-b (cannot be reached)))
seed: 1344978
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n11, team: db, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 360
events:
- DeadMethod: {span: 03:00:00-04:27:00, receiver: web-b-phone}
- Outage: {span: 03:31:54-03:33:00, nodes: [n11]}
- Answer: {span: 03:32:54, choice: 815, lasts: 360}
- HandBack: {span: 03:32:54, kind: PASS_ON, choice: 331, lasts: 300}
- Chosen: {span: 03:32:54, receiver: slack, alert: "node_failure n11"}
- Outage: {span: 03:33:37-03:48:37, nodes: [n11]}
