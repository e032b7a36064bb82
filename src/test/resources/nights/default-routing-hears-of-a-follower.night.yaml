# Nobody of a rota can be reached, so the default routing is told of a follower too.
seed: 20342
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 4800
events:
- DeadMethod: {span: 03:00:00-03:58:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: shop-b-phone}
- Edit: {span: 03:18:01, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}]}
- LayerFault: {span: 03:39:32-03:57:08, node: n1, layer: PROXY}
- LayerFault: {span: 03:39:59-03:53:24, node: n1, layer: DISK}
