# a step is missed: n3 has component_unhealthy, and db-oncall is not called by "db-oncall after 4m" from 03:10:30 to 03:15:30
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 7200
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- LayerFault: {span: 03:02:00-03:04:00, node: n3, layer: PROBE}
- LayerFault: {span: 03:06:00-03:10:00, node: n1, layer: CACHE}
- LayerFault: {span: 03:08:00-03:19:00, node: n3, layer: PROBE}
