# a step is missed: n2 is dead, and db-oncall is not called by "db-oncall after 3m" from 03:23:03 to 03:27:03
seed: 1342712
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1020, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- DeadMethod: {span: 03:00:00-04:18:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-03:20:00, receiver: db-b-phone}
- LayerFault: {span: 03:09:16-03:19:06, node: n1, layer: PROBE}
- Outage: {span: 03:22:28-03:46:38, nodes: [n2]}
