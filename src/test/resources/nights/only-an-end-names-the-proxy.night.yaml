# A site is back while the quiet message about its proxy still waits for its group.
seed: 1307168
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1, n3]}
- LayerFault: {span: 03:30:56-03:46:17, node: n1, layer: DATABASE}
- LayerFault: {span: 03:31:47-03:33:00, node: n4, layer: PROBE}
- LayerFault: {span: 03:32:09-03:33:12, node: n1, layer: DISK}
- LayerFault: {span: 03:32:09-03:46:11, node: n4, layer: PROXY}
