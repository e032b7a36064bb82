# somebody off the route is informed: db-a-call gets "resolved haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n1, env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:45:04 (back to normal)
seed: 1368512
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}], groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LaterCall: {span: 03:00:00, person: db-a, after: 300}
- Firing: {span: 03:32:53-03:44:12, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: db}}
- LayerFault: {span: 03:34:21-03:38:29, node: n2, layer: DISK}
- LayerFault: {span: 03:34:30-03:45:04, node: n4, layer: PROXY}
- DeadMethod: {span: 03:42:37-04:52:37, receiver: db-a-phone}
