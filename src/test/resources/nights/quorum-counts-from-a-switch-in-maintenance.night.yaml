# a call is not due: ops-a-phone gets "escalated quorum_lost default" at 03:24:49 (No acknowledgment after 7 minutes; to oncall (ops-a))
seed: 1376829
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [oncall, manager], after: 1200, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:19:00-03:36:00, matchers: [{label: switch, values: [sw1]}]}
  handover: 5280
events:
- Outage: {span: 03:17:29-03:37:12, nodes: [n2, n3]}
