# a call is repeated: ops-a-call gets "fired disk_usage n3/prod,n3:9100,node,/srv,sw1" at 03:30:09 (reminder: still not acknowledged)
seed: 1360204
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:21:00-27:13:00, receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1440}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 4920
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, every: 300, onlyCritical: true}
- Outage: {span: 03:10:19-03:46:16, nodes: [site1]}
- LayerFault: {span: 03:14:25-03:16:01, node: n3, layer: DISK}
- LayerFault: {span: 03:22:09-03:31:17, node: n3, layer: DISK}
- Takeover: {span: 03:29:21-03:40:21, rota: shop-oncall, person: shop-b}
