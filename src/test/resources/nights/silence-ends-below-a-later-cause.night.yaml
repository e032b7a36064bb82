# a response covers what was not shown: n4 has component_unhealthy, and db-oncall does not know from 03:48:01 to 03:49:31
seed: 371
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- LayerFault: {span: 03:38:22-03:57:32, node: n4, layer: PROBE}
- LayerFault: {span: 03:38:57-03:57:31, node: n4, layer: DATABASE}
- Silence: {span: 03:39:10-03:48:01, matchers: [{label: alertname, values: [component_unhealthy]}]}
