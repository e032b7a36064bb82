# a call is not due: noc gets "escalated node_failure n4" at 03:39:56 (No acknowledgment after 9 minutes; to oncall (ops-a))
seed: 1306077
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- Outage: {span: 03:15:54-03:52:14, nodes: [n4]}
- LayerFault: {span: 03:16:54-03:38:56, node: n2, layer: PROXY}
- Silence: {span: 03:17:31-03:19:02, matchers: [{label: node, values: [n4]}]}
