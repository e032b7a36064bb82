# somebody off the route is informed: shop-b-phone gets "resolved haproxy_backend_down n1/haproxy_backend_up{backend=shop, depends_on=n2,n4, env=prod, instance=n1:9100, job=node, switch=sw1}" at 03:30:09 (back to normal)
seed: 1400727
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n4, team: shop, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:35:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1500
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2, n4]}
- LaterCall: {span: 03:00:00, person: shop-a, after: 480}
- LayerFault: {span: 03:10:26-03:30:09, node: n1, layer: PROXY}
- LayerFault: {span: 03:10:34-03:29:58, node: n4, layer: PROXY}
- Takeover: {span: 03:27:31-03:55:31, rota: shop-oncall, person: shop-a}
