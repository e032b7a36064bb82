# somebody off the route is informed: db-a-phone gets "resolved disk_usage n3/prod,n3:9100,node,/srv,sw3" at 03:36:12 (back to normal for 30s)
seed: 1344498
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-13:23:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 3180, every: 3180}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2, n3]}
- LayerFault: {span: 03:27:00-03:28:36, node: n1, layer: PROBE}
- LayerFault: {span: 03:28:33-03:35:26, node: n4, layer: PROBE}
- LayerFault: {span: 03:28:38-03:35:42, node: n3, layer: DISK}
- LayerFault: {span: 03:29:57-03:31:23, node: n1, layer: PROBE}
