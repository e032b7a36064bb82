# a call is not due: db-chat gets "escalated node_failure n1" at 03:20:14 (No acknowledgment after 7 minutes; to db-oncall (db-b))
seed: 1384612
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:04:00-27:56:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- Outage: {span: 03:03:52-03:46:01, nodes: [n1]}
- LayerFault: {span: 03:04:57-03:19:14, node: n2, layer: PROBE}
- Silence: {span: 03:05:50-03:09:11, matchers: [{label: alertname, values: [node_failure]}]}
