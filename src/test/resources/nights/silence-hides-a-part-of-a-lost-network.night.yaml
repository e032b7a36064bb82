# a call is not due: ops-a-phone gets "escalated nodes_unreachable tocsin" at 03:34:14 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1418418
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 3000
events:
- Outage: {span: 03:28:54-03:50:03, nodes: [n5, n6]}
- Outage: {span: 03:29:52-03:39:52, nodes: [n2]}
- Silence: {span: 03:33:11-03:54:22, matchers: [{label: switch, values: [sw1]}]}
