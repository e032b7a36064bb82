# a return repeats a step: noc gets "escalated haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw1}" at 03:25:57 (No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a))
seed: 1364157
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}, {to: [manager], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- LayerFault: {span: 03:17:22-03:30:57, node: n1, layer: CACHE}
- LayerFault: {span: 03:18:25-03:19:38, node: n1, layer: PROXY}
- LayerFault: {span: 03:20:50-03:40:24, node: n1, layer: PROXY}
- Press: {span: 03:25:57, choice: 192, late: 84}
- Chosen: {span: 03:25:57, receiver: noc, alert: "redis_down n1/redis_up{env=prod, instance=n1:9100, job=node, switch=sw1}"}
