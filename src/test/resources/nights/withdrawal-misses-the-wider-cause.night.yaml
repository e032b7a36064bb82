# A team acknowledges a switch twice, the second time after a wider cause has reused its message. Withdrawing that on the switch leaves the wider cause acknowledged for the team.
seed: 813444
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: test, place: sw2}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2880
events:
- Outage: {span: 03:42:35-03:49:33, nodes: [n1, n6]}
- Outage: {span: 03:43:29-03:55:03, nodes: [site1]}
- Press: {span: 03:43:30, silences: true, choice: 798}
- Chosen: {span: 03:43:30, receiver: db-a-phone, alert: "nodes_unreachable switch sw2"}
- Answer: {span: 03:44:30, choice: 734}
- Chosen: {span: 03:44:30, receiver: db-a-phone, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:45:27, kind: WITHDRAW, choice: 157, lasts: 420}
