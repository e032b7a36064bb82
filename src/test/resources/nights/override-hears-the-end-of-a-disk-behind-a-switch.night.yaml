# somebody off the route is informed: shop-b-phone gets "resolved disk_usage n10/prod,n10:9100,node,/srv,sw2" at 03:23:11 (back to normal for 30s)
seed: 1432372
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n10, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1440}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1500
events:
- LaterCall: {span: 03:00:00, person: shop-a, after: 300}
- LayerFault: {span: 03:11:37-03:22:41, node: n10, layer: DISK}
- LayerFault: {span: 03:12:19-03:30:26, node: n2, layer: PROBE}
- Outage: {span: 03:17:37-03:19:28, nodes: [n2, n10]}
- Takeover: {span: 03:19:50-03:43:50, rota: shop-oncall, person: shop-b}
