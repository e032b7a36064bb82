# A server that loses the response to its outage must take its program with it.
seed: 1434944
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw6}
  - {name: n2, team: db, env: prod, place: sw5, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n8, team: shop, env: test, place: sw1}
  - {name: n9, team: db, env: prod, place: sw2}
  - {name: n10, team: shop, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw6}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw2}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n15, team: shop, env: test, place: sw1}
  - {name: n16, team: shop, env: prod, place: sw4}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n18, team: shop, env: test, place: sw5}
  - {name: n19, team: db, env: prod, place: sw5, appTeam: db}
  - {name: n20, team: db, env: prod, place: sw2}
  - {name: n21, team: shop, env: test, place: sw4, appTeam: db}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:20:00-03:52:00, receivers: [db-chat], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:52:00-13:52:00, receivers: [noc], steps: [{to: [noc], after: 2340, every: 2340}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2280
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2, unknown]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n16]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n16]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n16]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n16]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n16]}
- LateClock: {span: 03:00:00, millis: 996}
- LostExporter: {span: 03:04:17-03:24:03, node: n16}
- LostExporter: {span: 03:04:17-03:24:03, node: n14}
- LostExporter: {span: 03:04:17-03:24:03, node: n12}
- LostExporter: {span: 03:04:17-03:24:03, node: n8}
- LostExporter: {span: 03:04:17-03:24:03, node: n1}
- Outage: {span: 03:04:29-03:36:26, nodes: [n18, n2]}
- Outage: {span: 03:04:29-03:27:28, nodes: [n9, n13, n17], prometheus: true}
- LayerFault: {span: 03:04:54-03:06:18, node: n3, layer: DISK}
- LayerFault: {span: 03:05:34-03:17:17, node: n3, layer: CACHE}
- LayerFault: {span: 03:06:08-03:17:13, node: n1, layer: CACHE}
- LayerFault: {span: 03:06:16-03:17:03, node: n2, layer: PROBE}
- LayerFault: {span: 03:06:16-03:25:26, node: n4, layer: CACHE}
- LayerFault: {span: 03:06:22-03:07:48, node: n3, layer: PROBE}
- LayerFault: {span: 03:06:23-03:16:48, node: n2, layer: CACHE}
- LayerFault: {span: 03:06:35-03:07:45, node: n1, layer: PROBE}
- LayerFault: {span: 03:06:50-03:19:58, node: n4, layer: PROXY}
- LayerFault: {span: 03:07:05-03:08:31, node: n3, layer: DISK}
- Answer: {span: 03:07:57, choice: 833}
- Chosen: {span: 03:07:57, receiver: shop-chat, alert: "nodes_down n1 and others"}
- Firing: {span: 03:08:21-03:34:28, name: HighErrorRate, node: n17, labels: {instance: n17:8002, job: service-8002, severity: critical, team: db}}
- LayerFault: {span: 03:08:37-03:10:01, node: n3, layer: PROBE}
- Press: {span: 03:08:41, choice: 210}
- Chosen: {span: 03:08:41, receiver: ops-a-phone, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, depends_on=n2,unknown, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- LayerFault: {span: 03:08:53-03:10:14, node: n1, layer: PROBE}
- Press: {span: 03:08:54, choice: 979, late: 174}
- Chosen: {span: 03:08:54, receiver: shop-a-phone, alert: "nodes_down n1 and others"}
- LayerFault: {span: 03:09:59-03:10:42, node: n3, layer: DISK}
- Restart: {span: 03:10:01}
- LayerFault: {span: 03:11:16-03:12:16, node: n3, layer: PROBE}
- LayerFault: {span: 03:11:43-03:12:36, node: n1, layer: PROBE}
- LayerFault: {span: 03:12:19-03:13:10, node: n3, layer: DISK}
- Outage: {span: 03:13:03-03:24:03, nodes: [n16, n14]}
- LayerFault: {span: 03:13:39-03:31:24, node: n1, layer: PROBE}
- LayerFault: {span: 03:13:46-03:14:34, node: n3, layer: PROBE}
- Outage: {span: 03:13:47-03:36:03, nodes: [site5, site4, site3, site2, site1]}
- LayerFault: {span: 03:14:14-03:17:02, node: n3, layer: DISK}
- Answer: {span: 03:14:42, choice: 164}
- Chosen: {span: 03:14:42, receiver: shop-a-phone, alert: "redis_down n3/redis_up{depends_on=n3, env=prod, instance=n3:9100, job=node, switch=sw4}"}
- LayerFault: {span: 03:16:10-03:17:15, node: n3, layer: PROBE}
- LayerFault: {span: 03:18:09-03:19:13, node: n3, layer: PROBE}
- Firing: {span: 03:19:50-04:01:14, name: AppServerDown, node: n18, labels: {instance: n18:8003, job: service-8003, severity: critical, team: db}}
- LayerFault: {span: 03:20:11-03:21:35, node: n3, layer: PROBE}
- Answer: {span: 03:23:33, choice: 479}
- Restart: {span: 03:23:33}
- Chosen: {span: 03:23:33, receiver: slack, alert: "redis_down n4/redis_up{depends_on=n2,unknown, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- Outage: {span: 03:43:46-04:13:21, nodes: [n5, n6, n9, n13, n20]}
