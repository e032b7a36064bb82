# a call is not due: db-chat gets "escalated haproxy_backend_down n11/haproxy_backend_up{backend=shop, env=prod, instance=n11:9100, job=node, switch=sw2}" at 03:43:03 (No acknowledgment after 10 minutes; to db-oncall (db-b))
seed: 1416128
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw2}
  - {name: n21, team: db, env: prod, place: sw9}
  - {name: n31, team: db, env: prod, place: sw5}
  - {name: n22, team: db, env: prod, place: sw5}
  - {name: n8, team: db, env: prod, place: sw8}
  - {name: n28, team: db, env: prod, place: sw1}
  - {name: n20, team: shop, env: prod, place: sw8}
  - {name: n7, team: shop, env: prod, place: sw5}
  - {name: n27, team: db, env: prod, place: sw4}
  - {name: n12, team: db, env: test, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n10, team: db, env: prod, place: sw8}
  - {name: n25, team: db, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n11]}
- DependsOn: {span: 03:00:00, node: n21, upstream: [n4]}
- Outage: {span: 03:15:00-03:16:32, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- LayerFault: {span: 03:15:20-03:40:53, node: n11, layer: PROXY}
- LayerFault: {span: 03:15:48-03:41:06, node: n21, layer: CACHE}
- LayerFault: {span: 03:16:49-03:41:01, node: n4, layer: CACHE}
- LayerFault: {span: 03:16:54-03:40:38, node: n11, layer: PROBE}
- LayerFault: {span: 03:17:05-03:18:12, node: n4, layer: DISK}
- Answer: {span: 03:18:04, choice: 178}
- Chosen: {span: 03:18:04, receiver: db-pager, alert: "redis_down n21/redis_up{depends_on=n4, env=prod, instance=n21:9100, job=node, switch=sw9}"}
- Outage: {span: 03:18:25-03:19:49, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- Restart: {span: 03:19:00}
- Outage: {span: 03:20:44-03:21:54, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- Outage: {span: 03:22:51-03:24:34, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- Outage: {span: 03:26:07-03:27:43, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- Press: {span: 03:27:59, choice: 481, late: 146}
- Chosen: {span: 03:27:59, receiver: db-pager, alert: "nodes_down n11 and others"}
- Outage: {span: 03:31:10-03:32:39, nodes: [n4, n11, n21, n31, n22, n8, n28]}
- Outage: {span: 03:40:28-03:50:28, nodes: [n4, n11, n21, n31, n22, n8, n28]}
