# a call is not due: db-b-phone gets "escalated quorum_lost default" at 03:47:30 (No acknowledgment after 6 minutes (the problem comes and goes); to db-oncall (db-b))
seed: 1397077
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: test, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2, appTeam: db}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2520
events:
- Outage: {span: 03:41:10-03:42:30, nodes: [n1, n2]}
- LayerFault: {span: 03:42:23-03:53:35, node: n2, layer: PROBE}
- LayerFault: {span: 03:43:26-04:06:42, node: n3, layer: PROBE}
