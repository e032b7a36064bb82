# the next person is not tried: n3 is dead, and shop-b is not told from 03:30:48 to 03:31:48
seed: 1430067
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 900}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- DeadMethod: {span: 03:00:00-03:57:00, receiver: shop-a-phone}
- Outage: {span: 03:19:20-03:45:00, nodes: [n3, n6]}
- Answer: {span: 03:19:51, choice: 376}
- Chosen: {span: 03:19:51, receiver: pagerduty, alert: "nodes_unreachable switch sw1"}
- HandBack: {span: 03:20:48, kind: PASS_ON, choice: 3, lasts: 60}
- Answer: {span: 03:26:27, choice: 304, lasts: 240}
- Chosen: {span: 03:26:27, receiver: shop-pager, alert: "nodes_unreachable switch sw1"}
