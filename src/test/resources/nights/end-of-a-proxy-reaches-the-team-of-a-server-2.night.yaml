# somebody off the route is informed: db-a-call gets "resolved haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw3}" at 03:30:42 (back to normal)
seed: 1333452
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2640
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4, n2]}
- LaterCall: {span: 03:00:00, person: db-a, after: 300}
- Outage: {span: 03:04:17-03:21:14, nodes: [n2]}
- LayerFault: {span: 03:05:40-03:30:42, node: n3, layer: PROXY}
- Press: {span: 03:08:14, choice: 53}
- Chosen: {span: 03:08:14, receiver: db-chat, alert: "node_failure n2"}
- DeadMethod: {span: 03:14:46-04:36:46, receiver: db-a-phone}
