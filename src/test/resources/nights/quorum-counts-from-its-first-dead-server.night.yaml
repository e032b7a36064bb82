# a call is not due: ops-b-phone gets "escalated quorum_lost default" at 03:42:42 (No acknowledgment after 15 minutes; to oncall (ops-b))
seed: 1377447
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 720, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- Outage: {span: 03:27:07-04:04:45, nodes: [n1]}
- LayerFault: {span: 03:34:58-03:57:36, node: n3, layer: PROBE}
