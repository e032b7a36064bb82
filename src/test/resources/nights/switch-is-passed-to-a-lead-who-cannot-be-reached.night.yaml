# the team is not told why: n1 is dead, and shop-chat is not told from 03:34:31 to 03:37:31
seed: 1393204
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 780
events:
- DeadMethod: {span: 03:18:17-04:34:17, receiver: shop-lead-phone}
- Outage: {span: 03:25:37-03:36:43, nodes: [n1, n2]}
- Press: {span: 03:32:54, choice: 175, late: 56}
- Chosen: {span: 03:32:54, receiver: pagerduty, alert: "nodes_unreachable switch sw1"}
- HandBack: {span: 03:34:31, kind: PASS_ON, choice: 896}
