seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 10000
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- LayerFault: {span: 03:10:00-03:18:00, node: n2, layer: PROXY}
- LayerFault: {span: 03:22:00-03:50:00, node: n1, layer: CACHE}
- LayerFault: {span: 03:23:00-03:50:00, node: n2, layer: PROXY}
- DeadMethod: {span: 03:21:00-05:00:00, receiver: db-a-phone}
