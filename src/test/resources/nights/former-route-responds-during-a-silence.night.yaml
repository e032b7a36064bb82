# a route is not told: n4 is dead, and noc does not know from 03:49:59 to 03:51:29
seed: 1411466
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [noc], steps: [{to: [noc], after: 2400, every: 2400}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- Outage: {span: 03:38:20-03:52:39, nodes: [n4], prometheus: true}
- Silence: {span: 03:40:22-03:49:59, matchers: [{label: switch, values: [sw1]}]}
- Relabel: {span: 03:42:37, node: n4, team: web}
- Answer: {span: 03:44:43, choice: 726}
- Chosen: {span: 03:44:43, receiver: pagerduty, alert: "node_failure n4"}
