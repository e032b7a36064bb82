# a call is not due: noc gets "escalated component_unhealthy n32/site{depends_on=n8, env=prod, instance=n32:9100, job=node, switch=sw9}" at 03:32:45 (No acknowledgment after 14 minutes; to db-chat)
seed: 1352948
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: test, place: sw9}
  - {name: n32, team: db, env: prod, place: sw9}
  - {name: n8, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2040, every: 2040}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3840
events:
- DependsOn: {span: 03:00:00, node: n32, upstream: [n8]}
- DependsOn: {span: 03:00:00, node: n8, upstream: [n1, n9]}
- LayerFault: {span: 03:08:52-03:10:21, node: n1, layer: PROXY}
- LayerFault: {span: 03:09:28-03:31:47, node: n1, layer: DISK}
- Answer: {span: 03:09:52, choice: 579}
- Chosen: {span: 03:09:52, receiver: noc, alert: "haproxy_backend_down n1/haproxy_backend_up{backend=shop, env=prod, instance=n1:9100, job=node, switch=sw3}"}
- LayerFault: {span: 03:10:19-03:46:32, node: n32, layer: PROBE}
- Outage: {span: 03:16:00-03:17:34, nodes: [n32]}
- Outage: {span: 03:25:00-03:27:49, nodes: [n1, n32]}
