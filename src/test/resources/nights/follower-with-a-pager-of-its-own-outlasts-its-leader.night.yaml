# A returning database pages a pager of its own, follows its site, and outlasts that.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: site2, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}], groupWait: 120, groupBy: "", unless: []}]
  windows: []
  handover: 660
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2, n3]}
- LayerFault: {span: 03:33:25-03:34:48, node: n2, layer: DATABASE}
- Outage: {span: 03:38:52-03:46:00, nodes: [site2]}
- LayerFault: {span: 03:40:27-04:10:00, node: n2, layer: DATABASE}
