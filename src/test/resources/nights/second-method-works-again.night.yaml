# a failed method is waited for: n4 has postgresql_down, and shop-b-call is not told from 03:49:20 to 03:50:20
seed: 950922
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1500
events:
- LaterCall: {span: 03:00:00, person: shop-b, after: 240}
- DeadMethod: {span: 03:28:57-03:54:57, receiver: shop-b-phone}
- DeadMethod: {span: 03:28:57-03:48:57, receiver: shop-b-call}
- LayerFault: {span: 03:46:49-04:17:18, node: n4, layer: DISK}
- LayerFault: {span: 03:48:41-04:17:20, node: n4, layer: DATABASE}
- Press: {span: 03:49:20, choice: 308}
- Chosen: {span: 03:49:20, receiver: shop-a-phone, alert: "disk_usage n4/prod,n4:9100,node,/srv,sw1"}
