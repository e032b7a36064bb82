# a route is not told: n3 has haproxy_backend_down, and pagerduty does not know from 03:38 to 03:39:30
seed: 1363372
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:38:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- LayerFault: {span: 03:21:53-03:37:47, node: n3, layer: PROBE}
- LayerFault: {span: 03:22:13-03:43:49, node: n3, layer: PROXY}
- LayerFault: {span: 03:23:09-03:37:36, node: n3, layer: DISK}
