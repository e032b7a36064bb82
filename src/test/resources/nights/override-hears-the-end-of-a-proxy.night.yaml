# somebody off the route is informed: db-a-phone gets "resolved haproxy_backend_down n2/haproxy_backend_up{backend=shop, env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:35:17 (back to normal)
seed: 1382298
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- LaterCall: {span: 03:00:00, person: db-b, after: 300}
- LayerFault: {span: 03:17:11-03:29:45, node: n1, layer: CACHE}
- LayerFault: {span: 03:18:26-03:35:17, node: n2, layer: PROXY}
- Press: {span: 03:22:18, silences: true, choice: 67}
- Chosen: {span: 03:22:18, receiver: db-chat, alert: "redis_down n1/redis_up{env=prod, instance=n1:9100, job=node, switch=sw1}"}
- Outage: {span: 03:26:23-03:28:11, nodes: [n1, n2]}
- Takeover: {span: 03:28:08-04:05:08, rota: db-oncall, person: db-a}
