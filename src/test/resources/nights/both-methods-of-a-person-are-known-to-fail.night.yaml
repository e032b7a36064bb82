# a failed method is waited for: site1 is dead, and shop-b-call is not told from 03:40:20 to 03:41:20
seed: 1404667
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 1200
events:
- LaterCall: {span: 03:00:00, person: shop-b, after: 360}
- DeadMethod: {span: 03:17:47-03:40:47, receiver: shop-b-phone}
- DeadMethod: {span: 03:17:47-04:08:47, receiver: shop-b-call}
- LayerFault: {span: 03:21:12-03:41:15, node: n1, layer: PROXY}
- Edit: {span: 03:26:44, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}]}
- Outage: {span: 03:35:45-03:50:59, nodes: [site1]}
