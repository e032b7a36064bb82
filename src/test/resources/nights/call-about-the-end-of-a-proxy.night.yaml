# somebody off the route is informed: ops-a-call gets "resolved haproxy_backend_down n3/haproxy_backend_up{backend=shop, depends_on=n4, env=test, instance=n3:9100, job=node, switch=sw1}" at 03:47:06 (back to normal)
seed: 1360658
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: test, place: sw1}
  - {name: n4, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [manager], after: 900, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4]}
- LaterCall: {span: 03:00:00, person: ops-a, after: 120}
- LayerFault: {span: 03:23:45-03:25:16, node: n4, layer: PROBE}
- LayerFault: {span: 03:29:11-03:39:42, node: n4, layer: PROBE}
- Takeover: {span: 03:31:31-03:49:31, rota: oncall, person: ops-b}
- LayerFault: {span: 03:31:46-03:47:06, node: n3, layer: PROXY}
- DeadMethod: {span: 03:32:44-04:20:44, receiver: ops-a-phone}
