# a route is not told: n3 has haproxy_backend_down, and slack does not know from 03:36 to 03:37:30
seed: 1321874
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:45:00-27:36:00, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- LayerFault: {span: 03:33:44-03:35:16, node: n3, layer: DISK}
- LayerFault: {span: 03:33:44-03:48:54, node: n3, layer: PROXY}
